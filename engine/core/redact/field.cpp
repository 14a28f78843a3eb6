#include "redact/field.h"

#include "base/ascii.h"
#include "base/text.h"
#include "redact/patterns.h"

namespace halab::redact {

ConfigField ConfigField::atPath(std::string_view path)
{
    ConfigField field;
    for (const auto& part : splitAt(path, '.'))
        if (part.find_first_not_of("0123456789") != std::string::npos) // a number is a list index
            field = field.child(part);
    return field;
}

ConfigField::Secrecy ConfigField::secrecyOfChild(const std::string& key) const
{
    constexpr std::string_view parameterLabel = "__param_";
    constexpr std::string_view publicHeaders =
        " accept content-type host user-agent x-scope-orgid subject to cc from reply-to ";
    const auto certainIf = [](bool isCertain) { return isCertain ? Secrecy::Certain : Secrecy::None; };
    if (key.starts_with(parameterLabel))
        return certainIf(suggestsSecret(key.substr(parameterLabel.size())));
    switch (m_childKind) {
    case ChildKind::Inherit:
        return key == "files" ? Secrecy::None : key == "secrets" ? Secrecy::Certain : m_secrecy;
    case ChildKind::Headers:
        if (isListed(publicHeaders, lowerAscii(key)))
            return Secrecy::None;
        return suggestsSecret(key) ? Secrecy::Certain : Secrecy::IfDistinctive;
    case ChildKind::Parameters:
        return certainIf(suggestsSecret(key));
    case ChildKind::Labels:
        return isSecretName(key) ? Secrecy::IfDistinctive : Secrecy::None;
    case ChildKind::Settings:
        break;
    }
    if (key == "routing_key" && m_integration == "victorops_configs")
        return Secrecy::Suspected; // usually the name of a team
    if (key == "secrets")
        return Secrecy::Suspected; // Compose and the operator list only their names
    // The listed keys take maps. A scalar there is a mistake, and likely the credential itself.
    return certainIf(isSecretName(key) || (key == "key" && m_key.ends_with("_config") && m_key.contains("tls")) ||
        isListed(" basic_auth oauth2 sigv4 http_config ", key) || (key.ends_with("_configs") && m_key == "receivers"));
}

ConfigField ConfigField::child(const std::string& key) const
{
    ConfigField field;
    field.m_key = key;
    field.m_integration = key.ends_with("_configs") ? key : m_integration;
    field.m_secrecy = secrecyOfChild(key);
    field.m_holdsRequestPath = isListed(" metrics_path __metrics_path__ path_prefix metricsPath pathPrefix ", key) ||
        (key == "path" && isListed(" endpoints podMetricsEndpoints prober ", m_key));
    if (isListed(" proxy_connect_header basic_auth_users stringData ", key)) {
        field.m_secrecy = Secrecy::Certain;
        field.m_childKind = ChildKind::Inherit;
    } else if (m_childKind != ChildKind::Settings && m_childKind != ChildKind::Labels) {
        field.m_childKind = ChildKind::Inherit;
    } else if (isListed(" headers http_headers ", key)) {
        field.m_childKind = ChildKind::Headers;
    } else if (isListed(" params endpoint_params environment ", key)) {
        field.m_childKind = ChildKind::Parameters;
    } else if (isListed(" labels external_labels annotations details match match_re ", key)) {
        field.m_childKind = ChildKind::Labels;
    }
    return field;
}

bool ConfigField::holdsWebhookUrl() const
{
    return m_key.ends_with("webhook_url") || m_key.ends_with("slack_api_url") ||
        (m_key == "url" && m_integration == "webhook_configs") ||
        (m_key == "api_url" && m_integration == "slack_configs");
}

bool ConfigField::holdsCode() const
{
    return m_key.ends_with("matchers") || isListed(" alert alertname expr record regex job_name name receiver ", m_key);
}

bool ConfigField::isSecret(std::string_view value, RedactionScope scope) const
{
    if (value.empty() || isListed(" true false null ~ ", value))
        return false;
    if (m_secrecy == Secrecy::Certain || holdsWebhookUrl())
        return true;
    if (scope == RedactionScope::Suspected)
        return m_secrecy != Secrecy::None;
    return m_secrecy == Secrecy::IfDistinctive && isDistinctive(value) && !value.contains("{{");
}

} // namespace halab::redact
