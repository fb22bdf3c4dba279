package io.kubepods.diagnosis.alert;

/**
 * Today's value for the setting of an alert. {@link AlertLabels#recommended} keeps the value from when the alert opened. The components are stored in
 * the state file.
 *
 * @param text as in a spec; "" if there is none
 * @param hasNoRoom true if the limit cannot rise, because the node has no more to spare
 */
public record ValueToSet(String setting, String text, boolean hasNoRoom) {
    static final ValueToSet NONE = new ValueToSet("", "", false);

    static ValueToSet of(AlertLabels labels) {
        return new ValueToSet(labels.setting(), labels.recommended(), false);
    }

    /** Returns the newer value, unless it is for another setting or unknown, as after the pod's deletion. */
    ValueToSet update(ValueToSet newer) {
        return newer.setting.equals(setting) && (newer.hasNoRoom || !newer.text.isEmpty()) ? newer : this;
    }
}
