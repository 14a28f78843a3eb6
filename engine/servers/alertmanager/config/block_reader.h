#pragma once

// The members of a block of alertmanager.yml, read as Go's yaml.v2 decodes a struct (see yaml::Map): lists are replaced
// where a merged map brings them again.

#include "alertmanager/config/config_errors.h"
#include "base/yaml.h"

#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::alertmanager {

/// `item` for each element, null ones too. Null is no list, and no error.
void readItems(const yaml::Node& list, std::string_view listType, ConfigErrors& errors, const yaml::Map::Use& item);

class BlockReader {
public:
    using Use = yaml::Map::Use;

    /// `goType` is the original's name of the type, for messages.
    BlockReader(const yaml::Node& node, std::string goType, ConfigErrors& errors)
        : m_node(node)
        , m_goType(goType)
        , m_map(node, std::move(goType), errors.shape())
        , m_errors(errors)
    {
    }

    /// `use` gets the value, null too.
    void member(std::string_view key, Use use) { m_map.read(key, std::move(use)); }
    /// The same for a key that came with version 0.`since`; an older release says which one knows it.
    void member(std::string_view key, int since, Use use);

    // The common types. Null sets the zero value, as in the original.
    void text(std::string_view key, std::string& out) { m_map.string(key, out); }
    void flag(std::string_view key, bool& out) { m_map.boolean(key, out); }
    void texts(std::string_view key, std::vector<std::string>& out) { m_map.strings(key, out); }
    /// A map of texts, united with that of a merged map. `since`: see member().
    void pairs(std::string_view key, int since, std::map<std::string, std::string>& out)
    {
        member(key, since, [this, &out](const yaml::Node& node) {
            if (node.isNull())
                out.clear();
            yaml::readTexts(node, "map[string]string", m_errors.shape(), out);
        });
    }
    void pairs(std::string_view key, std::map<std::string, std::string>& out) { pairs(key, 0, out); }
    /// A list: `item` puts each of its elements, null ones too, into `out`.
    template <class T> void list(std::string_view key, std::string listType, std::vector<T>& out, Use item)
    {
        member(key, [this, &out, listType = std::move(listType), item = std::move(item)](const yaml::Node& node) {
            out.clear();
            readItems(node, listType, m_errors, item);
        });
    }

    /// Reads the members. True if none of them was complained about: only then a type checks itself.
    bool read()
    {
        const auto before = m_errors.count();
        m_map.finish();
        return m_errors.count() == before;
    }

private:
    const yaml::Node& m_node;
    std::string m_goType;
    yaml::Map m_map;
    ConfigErrors& m_errors;
};

} // namespace halab::alertmanager
