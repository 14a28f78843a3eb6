#pragma once

// The ConfigVisitor that parses one YAML block into the fields listed by its keysOf() function.

#include "prometheus/config/keys.h"
#include "prometheus/config/reading.h"

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::prometheus {

class KeyReader final : public ConfigVisitor {
public:
    /// Creates a reader for the YAML block `node`. `type` is the block's Go type name, for error messages.
    KeyReader(const yaml::Node& node, std::string type, Reading& context, bool isNew = true);

    /// Parses the values of the visited keys. If there are no errors, runs the block's validators until one fails.
    void finish();

    bool isNewBlock() const override { return m_isNewBlock; }
    void text(const ConfigKey& key, std::string& out) override;
    void secret(const ConfigKey& key, std::string& out) override { text(key, out); }
    void url(const ConfigKey& key, std::string& out) override;
    void tlsVersion(const ConfigKey& key, std::string& out) override;
    void path(const ConfigKey& key, std::string& out) override { text(key, out); }
    void paths(const ConfigKey& key, std::vector<std::string>& out) override { stringList(key, out, "[]string"); }
    void boolean(const ConfigKey& key, bool& out) override;
    void optionalBoolean(const ConfigKey& key, std::optional<bool>& out) override;
    void duration(const ConfigKey& key, Duration& out) override;
    void unsignedInteger(const ConfigKey& key, std::uint64_t& out) override;
    void integer(const ConfigKey& key, long long& out) override;
    void number(const ConfigKey& key, double& out) override;
    void byteSize(const ConfigKey& key, std::uint64_t& out) override;
    void stringList(const ConfigKey& key, std::vector<std::string>& out, const char* type) override;
    void secrets(const ConfigKey& key, std::vector<std::string>& out) override
    {
        stringList(key, out, "[]config.Secret");
    }
    void stringMap(const ConfigKey& key, std::map<std::string, std::string>& out) override;
    void stringListMap(const ConfigKey& key, std::map<std::string, std::vector<std::string>>& out) override;
    void secretListMap(const ConfigKey& key, std::map<std::string, std::vector<std::string>>& out) override;
    void labels(const ConfigKey& key, model::Labels& out, const char* type) override;
    void relabelConfigs(const ConfigKey& key, RelabelConfigs& out, const char* nullItemError) override;
    void opaque(const ConfigKey& key) override;
    void headers(const ConfigKey& key, std::map<std::string, outbound::HeaderValues>& out) override;
    void addValidator(const std::function<BlockError()>& check) override { m_validators.push_back(check); }
    void visitBlock(const ConfigKey& key, const Block& block) override;
    void visitList(const ConfigKey& key, const List& list) override;

private:
    /// Registers `use` as the parser of the key's value, if the emulated release has that key.
    void registerKey(const ConfigKey& key, yaml::Map::Use use);
    void registerListMap(const ConfigKey& key, const char* type, const char* listType,
        std::map<std::string, std::vector<std::string>>& out);
    /// Handles a key that only other releases have. It is an error, unless unsupported keys are being skipped.
    void rejectOrSkipKey(const ConfigKey& key);

    const yaml::Node& m_node;
    std::string m_goType;
    Reading& m_context;
    bool m_isNewBlock;
    yaml::Map m_map;
    std::set<std::string_view> m_supportedKeys;
    std::vector<ConfigKey> m_otherReleaseKeys;
    std::vector<std::function<BlockError()>> m_validators;
};

/// Returns true if `node` is null, an empty list or an empty map.
bool isNullOrEmptyCollection(const yaml::Node& node);

} // namespace halab::prometheus
