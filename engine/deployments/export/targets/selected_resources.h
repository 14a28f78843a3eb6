#pragma once

// Keeps what an operator-managed Prometheus selects when it is exported for an operator again. The selectors stay, so
// that resources which are in the cluster but not among the files stay selected. The resources among the files are
// exported under their own names, so that applying them to the same cluster creates no duplicates.

#include "base/yaml.h"
#include "deploy/annotated_line.h"
#include "deploy/platform_settings.h"

#include <map>
#include <set>
#include <string>
#include <string_view>

namespace halab::exports {

struct ExportPlan;

inline constexpr char selectedResourcesFileName[] = "selected-resources.yaml";

struct KeptSelection {
    /// The selectors and namespace selectors for the Prometheus resource, widened to the export's own objects.
    yaml::Node selectors = {};
    std::map<std::string, std::string> objectLabels = {}; ///< The labels that the export's own objects need for that.
    std::map<std::string, std::string> namespaceLabels = {}; ///< Likewise for the export's namespace.
    std::string formerRelease = {}; ///< Another release of the chart whose resources stay selected.

    deploy::AnnotatedLines manifests = {}; ///< The content of selectedResourcesFileName.
    std::set<std::string> namespaces = {}; ///< Those of the manifests, apart from the export's own.
    /// The monitors that read each Secret or ConfigMap, by its "namespace/name". The export does not have these.
    std::map<std::string, std::set<std::string>> monitorsByReference = {};
    std::set<std::string> ruleFiles = {}, jobs = {}; ///< Those that `manifests` holds, which the target leaves out.

    /// Returns whether the selector for this kind of resource is kept, such as "ServiceMonitor".
    bool keepsSelectorOf(std::string_view kind) const;
    bool selectsMonitors() const;
};

/// Call it after the Prometheus files have been planned. The result is empty unless the input has an operator.
KeptSelection planKeptSelection(ExportPlan& plan);

} // namespace halab::exports
