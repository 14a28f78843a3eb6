#include "tracking/alert_title.h"

#include "base/i18n.h"
#include "base/text.h"
#include "tracking/event_fields.h"
#include "tracking/group_key.h"

namespace halab::tracking {

std::string alertTitle(std::string_view name, std::string_view instance)
{
    constexpr std::size_t titleMax = 200;
    // Omit default ports. Other ports stay, because they distinguish an alert about app:9100 from one about app.
    for (const std::string_view defaultPort : {":80", ":8080", ":9090", ":9093"})
        if (instance.ends_with(defaultPort))
            instance.remove_suffix(defaultPort.size());
    std::string out(name);
    if (!name.empty() && !instance.empty())
        out.append(" · ").append(instance);
    return out.substr(0, titleMax);
}

std::string alertTitle(const Event& event)
{
    auto name = field::alertName(event), instance = field::instance.valueOr(event, field::instances(event));
    if (name.empty()) {
        auto labels = parseGroupKey(field::group(event)).values;
        name = labels["alertname"];
        instance = labels["instance"];
    }
    const auto alerts = field::firing(event) + field::resolved(event);
    const bool isMixed = field::firing(event) > 0 && field::resolved(event) > 0;
    if (isMixed)
        return alertTitle(name,
            formatText(I18n::tr("%1 firing, %2 resolved", "alerts"),
                {std::to_string(field::firing(event)), std::to_string(field::resolved(event))}));
    if (alerts > 1)
        return alertTitle(name, I18n::tr("%n alert|%n alerts", nullptr, int(alerts)));
    return alertTitle(name, !instance.contains(", ") ? instance : std::string());
}

} // namespace halab::tracking
