#pragma once

// Describes what a server does, regardless of platform, file layout and notation. An export is compared with its input
// in this form.

#include "deploy/deployment.h"
#include "redact/redactor.h"

#include <map>
#include <string>
#include <utility>
#include <vector>

namespace halab::exports {

/// A setting with a value, a member of a set, or a section with children.
struct EffectiveSetting {
    std::string name; ///< Unique among its siblings.
    std::string value = {};
    std::vector<EffectiveSetting> children = {};
    bool isHidden = false; ///< The value is compared, but never shown.
    bool isDefault = false; ///< The files do not have the setting.
    bool isOrdered = false; ///< The order of the children matters, as with routes.
};

/// Reads the settings of servers that have passed through withoutOperator(). Secrets have no value in the result.
class EffectiveSettingsReader {
public:
    explicit EffectiveSettingsReader(redact::Redactor redactor)
        : m_redactor(std::move(redactor))
        , m_displayRedactor({.placeholder = std::string(shownSecret)})
        , m_secrets(m_redactor.secrets())
    {
    }

    EffectiveSetting read(const deploy::Deployment& deployment, const deploy::DeployedServer& server);
    /// Returns the value or the children of `setting` on one line, without anything that might be a secret.
    /// `path` has the names of the setting and its parents, with dots.
    std::string describeValue(const EffectiveSetting& setting, const std::string& path);

private:
    static constexpr std::string_view shownSecret = "<secret>";

    const yaml::Node& parse(const deploy::ServerFile& file);
    /// Returns the configuration with the content of the files that it names, and with its defaults.
    yaml::Node resolveConfiguration(const deploy::DeployedServer& server);
    /// Replaces the static and file-based targets of a job by `targets`, a map from each address to its labels.
    void resolveTargets(const deploy::DeployedServer& server, yaml::Node& job);

    redact::Redactor m_redactor, m_displayRedactor;
    redact::SecretSet m_secrets;
    std::map<std::string, yaml::Node> m_parsedFiles; ///< By text, because replicas share most files.
};

} // namespace halab::exports
