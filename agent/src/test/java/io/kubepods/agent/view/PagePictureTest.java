package io.kubepods.agent.view;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("runs-once")
class PagePictureTest {
    /** Not a golden file, because -Dgolden.update must not renew the text without its picture. */
    @ParameterizedTest
    @EnumSource
    void thePictureShowsTodaysPage(PagePicture picture) throws Exception {
        assertEquals(
                Files.readString(picture.textFile()),
                picture.text(),
                "Retake the pictures: ./mvnw -Pprometheus verify -Dit.test=BrowserLiveTest,GrafanaLiveTest -Dgolden.update");
    }
}
