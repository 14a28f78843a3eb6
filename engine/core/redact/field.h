#pragma once

#include "redact/policy.h"

#include <compare>
#include <string>
#include <string_view>

namespace halab::redact {

/// A position in a configuration file, used to decide whether the value there is a secret. The decision is based on the
/// enclosing keys. A default-constructed ConfigField is the root of a document. The items of a list share the field of
/// their list.
class ConfigField {
public:
    /// Returns the field at a dotted path, such as "receivers.0.slack_configs.0.api_url".
    static ConfigField atPath(std::string_view path);

    ConfigField child(const std::string& key) const;
    const std::string& key() const { return m_key; }

    /// Returns whether the keys below this field are the server's settings, and not names that the user chooses.
    bool holdsSettings() const { return m_childKind == ChildKind::Settings; }
    /// Returns whether the field holds a webhook URL. Such a URL is a secret, because anybody who knows it can post
    /// messages.
    bool holdsWebhookUrl() const;
    /// Returns whether the field holds the path of a request that a server sends, such as `metrics_path`.
    bool holdsRequestPath() const { return m_holdsRequestPath; }
    /// Returns whether the field holds a name or an expression, which would break if it were redacted by mistake.
    bool holdsCode() const;
    /// Returns whether the entire `value` is a secret in this field.
    bool isSecret(std::string_view value, RedactionScope scope) const;

    auto operator<=>(const ConfigField&) const = default;

private:
    /// How certain it is that the field's value is a secret. With IfDistinctive, the value counts as a secret unless it
    /// is short or made of ordinary words.
    enum class Secrecy { None, Suspected, IfDistinctive, Certain };
    /// How the keys nested under this field are interpreted when looking for secrets. Inherit means that they are as
    /// secret as this field.
    enum class ChildKind { Settings, Labels, Parameters, Headers, Inherit };

    Secrecy secrecyOfChild(const std::string& key) const;

    std::string m_key;
    /// The nearest key on this field's path that ends in "_configs", such as "slack_configs".
    std::string m_integration;
    Secrecy m_secrecy = Secrecy::None;
    ChildKind m_childKind = ChildKind::Settings;
    bool m_holdsRequestPath = false;
};

} // namespace halab::redact
