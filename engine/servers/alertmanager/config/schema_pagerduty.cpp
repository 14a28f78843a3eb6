// The schema of pagerduty_configs.

#include "alertmanager/config/schema_receivers.h"

#include <algorithm>
#include <map>

namespace halab::alertmanager::receiver_schema {

namespace {

const Schema& pagerdutyLink()
{
    static const Schema schema{"config.PagerdutyLink", "[]config.PagerdutyLink", {{"href"}, {"text"}}};
    return schema;
}

const Schema& pagerdutyImage()
{
    static const Schema schema{"config.PagerdutyImage", "[]config.PagerdutyImage", {{"src"}, {"alt"}, {"href"}}};
    return schema;
}

/// Adds the missing default entries, such as "firing" and "num_firing", to the `details` map of a PagerDuty
/// configuration. The defaults list the alerts as text, or as JSON since Alertmanager 0.30.
void addDefaultDetails(SettingValue& details, const Traits& traits)
{
    using DetailMap = std::map<std::string, std::string>;
    static const DetailMap defaults{
        {"firing", R"({{ template "pagerduty.default.instances" .Alerts.Firing }})"},
        {"num_firing", "{{ .Alerts.Firing | len }}"},
        {"num_resolved", "{{ .Alerts.Resolved | len }}"},
        {"resolved", R"({{ template "pagerduty.default.instances" .Alerts.Resolved }})"},
    };
    if (!traits.isAtLeast(v0_30)) {
        const auto* configured = std::get_if<StringMap>(&details);
        auto map = configured ? DetailMap(configured->begin(), configured->end()) : DetailMap{};
        map.insert(defaults.begin(), defaults.end());
        details = StringMap(map.begin(), map.end());
        return;
    }
    std::map<std::string, json::Value> map;
    if (const auto* configured = std::get_if<json::Value>(&details); configured && configured->object())
        map.insert(configured->object()->begin(), configured->object()->end());
    for (const auto& [name, text] : defaults)
        map.emplace(name,
            name == "firing"         ? std::string("{{ .Alerts.Firing | toJson }}")
                : name == "resolved" ? std::string("{{ .Alerts.Resolved | toJson }}")
                                     : text);
    details = json::Value(json::Value::Object(map.begin(), map.end()));
}

Complaint checkPagerduty(Settings& settings, const Traits& traits)
{
    if (!settings.isSet("routing_key") && !settings.isSet("service_key") && !settings.isSet("routing_key_file") &&
        !settings.isSet("service_key_file"))
        return "missing service or routing key in PagerDuty config";
    if (auto error = atMostOne(settings, "routing_key", "routing_key_file"))
        return error;
    if (auto error = atMostOne(settings, "service_key", "service_key_file"))
        return error;
    addDefaultDetails(settings.find("details")->value, traits);
    if (!settings.isSet("source"))
        settings.find("source")->value = settings.text("client");
    return {};
}

} // namespace

const Schema& pagerduty()
{
    static const Schema schema{"config.plain", "[]*config.PagerdutyConfig",
        {sendResolved(true), http(), {"service_key", FieldType::Secret}, {"service_key_file"},
            {"routing_key", FieldType::Secret}, {"routing_key_file"}, {"url", FieldType::Url},
            templated("client", R"({{ template "pagerduty.default.client" . }})"),
            templated("client_url", R"({{ template "pagerduty.default.clientURL" . }})"),
            templated("description", R"({{ template "pagerduty.default.description" .}})"),
            until(v0_30, {"details", FieldType::Map}), since(v0_30, {"details", FieldType::Tree}),
            {"images", FieldType::BlockList, {}, true, pagerdutyImage},
            {"links", FieldType::BlockList, {}, true, pagerdutyLink}, {"source"}, {"severity"}, {"class"},
            {"component"}, {"group"}, since(v0_30, timeout())},
        checkPagerduty};
    return schema;
}

} // namespace halab::alertmanager::receiver_schema
