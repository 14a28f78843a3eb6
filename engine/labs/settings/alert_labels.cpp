#include "settings/alert_labels.h"

#include "prometheus/template/expander.h"

#include <algorithm>

namespace halab::deploy {

model::Labels makeAlertLabels(const AlertLabelSources& sources)
{
    prometheus::TemplateData data;
    data.labels = sources.series;
    data.externalLabels = sources.externalLabels;
    data.value = 1;
    data.release = sources.release;
    data.query = [](std::string_view /*query*/, std::int64_t /*t*/) -> Result<promql::Vector> { return {}; };
    model::Labels out = sources.series;
    for (const auto& [name, text] : sources.ruleLabels)
        out.set(name, text.find("{{") == std::string::npos ? text : prometheus::expandOrError(name, text, data));
    out.set(model::alertNameLabel, sources.alertName);
    for (const auto& [name, value] : sources.externalLabels)
        if (!out.has(name))
            out.set(name, value);
    return out;
}

bool relabelAlert(model::Labels& alert, const prometheus::RelabelConfigs& rules)
{
    using enum prometheus::RelabelAction;
    const auto isUnknown = [&](const std::string& name) { return alert.get(name) == unknownLabelValue; };
    for (const prometheus::RelabelConfig& rule : rules) {
        const bool readsTarget = rule.action == KeepEqual || rule.action == DropEqual;
        if (std::ranges::none_of(rule.sourceLabels, isUnknown) && !(readsTarget && isUnknown(rule.targetLabel))) {
            if (!prometheus::relabel(alert, {rule}))
                return false;
        } else if (!readsTarget && !rule.targetLabel.empty()) {
            alert.set(rule.targetLabel, unknownLabelValue);
        }
    }
    return true;
}

} // namespace halab::deploy
