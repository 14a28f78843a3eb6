#pragma once

// Validates files with our Prometheus and Alertmanager loaders, emulating the release that a server runs. If we do not
// emulate that exact release, the nearest emulated releases are used. If the release is unknown, all emulated releases
// are used. An error is reported only if every release used rejects the file.

#include "deploy/deployment.h"

#include <optional>
#include <string>
#include <vector>

namespace halab::lint {

/// The kind of file to validate, which determines the parser to use. RuleResource is the spec of a PrometheusRule
/// resource.
enum class ValidatedFileKind { Configuration, ScrapeConfigs, Rules, RuleResource, Template };

/// One error that Prometheus or Alertmanager would report when loading a configuration, rule or template file.
struct LoaderError {
    int line = 0, column = 0; ///< position in the validated text; 0 if unknown
    std::string message; ///< the upstream error message, without file and line
    /// The key of a "field … not found" error. Empty for other errors.
    std::string unknownKey = {};
};

/// Validates the files of one server as its release and feature flags would.
class ServerFileValidator {
public:
    /// Creates a validator for the files of `server`. `mainConfigText` is the text of its main configuration file, from
    /// which the server's other files inherit settings. Both arguments must outlive this object.
    ServerFileValidator(const deploy::DeployedServer& server, const std::string& mainConfigText);

    std::vector<LoaderError> validate(const std::string& text, ValidatedFileKind fileKind) const;

    /// Returns true if the server may run a newer release than any that we emulate.
    bool mayBeNewer() const { return m_mayBeNewer; }
    /// Returns the release whose error messages validate() uses, such as "3.5".
    std::string primaryReleaseText() const;
    /// Returns a key that is equal for validators with the same releases, features and mode.
    std::string cacheKey() const;

private:
    Status load(const std::string& text, ValidatedFileKind fileKind, int release) const;
    bool hasFeature(std::string_view name) const;

    const deploy::DeployedServer& m_server;
    const std::string& m_mainConfigText;
    /// The releases to validate with, numbered as in base/release_flag.h. The first one supplies the error messages.
    std::vector<int> m_releases;
    bool m_mayBeNewer = false;
};

} // namespace halab::lint
