#pragma once

// Reads and validates the fields of Kubernetes manifests, with error messages in the style of the API server.

#include "base/yaml.h"

#include <map>
#include <string>
#include <vector>

namespace halab::k8s {

inline constexpr int maxPort = 65535, maxCount = 1'000'000;

struct ManifestError {
    int line = 0, column = 0; ///< The 1-based position of the error in the manifest.
    std::string message;
    std::string unknownKey = {}; ///< The offending key of an "unknown field" error. Empty for other errors.
    std::vector<std::string> allowedKeys = {}; ///< The valid alternatives to `unknownKey`.
};

/// One field of a manifest, which may be missing. If it has the wrong type, accessors record an error and return a
/// default.
class ManifestField {
public:
    /// Creates the root field of a lab's manifest. Both arguments must outlive this field and all fields derived from
    /// it.
    ManifestField(const yaml::Node& root, std::vector<ManifestError>& errors)
        : m_node(&root)
        , m_location(&root)
        , m_errors(&errors)
    {
    }

    /// Creates a root field for reading part of a user's Kubernetes manifest; `root` may be nullptr. The field also
    /// accepts keys that labs cannot simulate. It ignores whether a scalar is quoted, because Helm chart values lose
    /// that information.
    static ManifestField forUserDeployment(const yaml::Node* root, std::vector<ManifestError>& errors);

    bool isForLab() const { return m_isForLab; }
    /// Returns the YAML node whose position is used in errors.
    const yaml::Node& location() const { return *m_location; }
    bool isSet() const { return m_node != nullptr && !m_node->isNull(); }
    bool isNumber() const { return hasTag("!!int"); }
    ManifestField operator[](const std::string& key) const;

    /// Reports unknown and duplicate keys of this map. `deploymentKeys` are allowed only in users' deployments, because
    /// labs cannot simulate them.
    void checkKeys(const std::vector<std::string>& keys, const std::vector<std::string>& deploymentKeys = {}) const;
    /// Reports an error if this field is missing. Returns this field.
    ManifestField required() const;
    void reportError(const std::string& text) const;
    void reportInvalid(const std::string& reason) const;

    std::vector<ManifestField> items() const;
    std::string text() const;
    std::vector<std::string> textItems() const;
    std::map<std::string, std::string> textMap() const;
    int number(int defaultValue, int min, int max) const;
    /// Returns the value, which must be one of `choices`. The first choice is the default.
    std::string choice(const std::vector<std::string>& choices) const;

private:
    bool hasTag(std::string_view tag) const;
    /// Returns whether the value has this YAML tag. Reports an error if the value is set but has a different tag.
    bool expectTag(std::string_view tag, const std::string& typeDescription) const;

    /// The YAML node that holds the field's value, or nullptr if the field is missing.
    const yaml::Node* m_node;
    /// The YAML node whose line and column are reported in errors. It is the field's key or, if the field is missing,
    /// the key of the nearest existing ancestor.
    const yaml::Node* m_location;
    /// The field's path in the manifest, such as "spec.ports[0]". Used in error messages.
    std::string m_path;
    std::vector<ManifestError>* m_errors;
    bool m_isForLab = true;
};

} // namespace halab::k8s
