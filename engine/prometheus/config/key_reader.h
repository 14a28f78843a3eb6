#pragma once

// The ConfigVisitor that parses one YAML block into the fields listed by its keysOf() function.

#include "prometheus/config/keys.h"
#include "prometheus/config/reading.h"

#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::prometheus {

class KeyReader final : public Keys {
public:
    /// `type` is the block's Go type name, for error messages.
    KeyReader(const yaml::Node& node, std::string type, Reading& reading, bool isNew = true);

    /// Parses the visited keys and, if that succeeds, runs the block's validators.
    void finish();

    bool isNew() const override { return m_isNew; }
    void text(const Key& key, std::string& out) override;
    void secret(const Key& key, std::string& out) override { text(key, out); }
    void url(const Key& key, std::string& out) override;
    void tlsVersion(const Key& key, std::string& out) override;
    void path(const Key& key, std::string& out) override { text(key, out); }
    void paths(const Key& key, std::vector<std::string>& out) override { texts(key, out, "[]string"); }
    void boolean(const Key& key, bool& out) override;
    void choice(const Key& key, std::optional<bool>& out) override;
    void duration(const Key& key, Duration& out) override;
    void count(const Key& key, std::uint64_t& out) override;
    void integer(const Key& key, long long& out) override;
    void number(const Key& key, double& out) override;
    void byteSize(const Key& key, std::uint64_t& out) override;
    void texts(const Key& key, std::vector<std::string>& out, const char* type) override;
    void secrets(const Key& key, std::vector<std::string>& out) override { texts(key, out, "[]config.Secret"); }
    void textsByName(const Key& key, std::map<std::string, std::string>& out) override;
    void listsByName(const Key& key, std::map<std::string, std::vector<std::string>>& out) override;
    void secretsByName(const Key& key, std::map<std::string, std::vector<std::string>>& out) override;
    void labels(const Key& key, model::Labels& out, const char* type) override;
    void relabels(const Key& key, RelabelConfigs& out, const char* complaintOfNull) override;
    void opaque(const Key& key) override;
    void headers(const Key& key, std::map<std::string, outbound::HeaderValues>& out) override;
    void check(const std::function<Complaint()>& check) override { m_checks.push_back(check); }
    void visitBlock(const Key& key, const Block& block) override;
    void visitList(const Key& key, const List& list) override;

private:
    /// Registers `use` as the parser of the key's value, if the emulated release has that key.
    void read(const Key& key, yaml::Map::Use use);
    void readLists(
        const Key& key, const char* type, const char* listType, std::map<std::string, std::vector<std::string>>& out);
    /// Handles a key that only other releases have. It is an error, unless unsupported keys are being skipped.
    void refuseLater(const Key& key);

    const yaml::Node& m_node;
    std::string m_type;
    Reading& m_reading;
    bool m_isNew;
    yaml::Map m_map;
    std::set<std::string_view> m_known;
    std::vector<Key> m_later;
    std::vector<std::function<Complaint()>> m_checks;
};

/// Returns true if `node` is null, an empty list or an empty map.
bool saysNothing(const yaml::Node& node);

} // namespace halab::prometheus
