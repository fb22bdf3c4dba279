# An overlay with the output of advise -o kustomize. KustomizeTest writes sizes/, and deploy/check compares the build with built.yaml.
namespace: shop
resources: [base.yaml]
components: [sizes]
