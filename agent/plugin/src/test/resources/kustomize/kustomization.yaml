# An overlay with the output of advise -o kustomize. KustomizeTest writes sizes/, and deploy/checks/chart compares the build with built.yaml.
namespace: shop
resources: [base.yaml]
components: [sizes]
