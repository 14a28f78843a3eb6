#pragma once

// The one strict YAML reader. A document becomes a tree of plain nodes with positions; the
// configuration code walks it with a Map, which collects every complaint of one pass
// (unknown keys, duplicate keys, wrong types) with file, line and column, in the words of
// Go's yaml package.

#include "base/result.h"
#include "base/unknown_key.h"

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace halab::yaml {

struct Member;

/// A node of a document. Merge keys (<<) and anchors are resolved by the loader.
struct Node {
    enum class Kind { Null, Scalar, Sequence, Map };

    Kind kind = Kind::Null;
    std::string scalar;
    bool quoted = false; ///< a quoted scalar is a string and never a number or bool
    std::vector<Node> items;
    std::vector<Member> members; ///< in file order; keys are scalars
    int line = 0;                ///< from 1
    int column = 0;              ///< from 1, in characters
    int anchorLine = 0;          ///< of an alias (*name): where the value itself stands; otherwise 0
    int anchorColumn = 0;
    /// Of a key: 0 = written in the map itself. What one merged map brought has a number of its own, and may stand
    /// beside members of the same name (Dialect::GoV2 only).
    int part = 0;

    /// The value that counts; the last one, where merged maps bring others.
    const Node* find(std::string_view key) const;
    bool isNull() const { return kind == Kind::Null; }
    /// A key's text as Go has it: that of null is empty.
    std::string_view text() const { return isNull() ? std::string_view{} : std::string_view(scalar); }
};

struct Member {
    Node key, value;
};

/// Whose reading of a document. They differ in merge keys and in the line that an error of syntax names.
enum class Dialect {
    Yaml11, ///< ours (labs), read by yaml-cpp: what a map says itself wins over what is merged into it
    GoV2,   ///< yaml.v2, which reads most files of the two servers: a merged map is read into the same value at the
            ///< place of its key, over what stands above and under what stands below
    GoV3,   ///< yaml.v3, which reads rule files: as Yaml11, but a map has one merge key at most
};

/// Parses the first document of a text in UTF-8, or in UTF-16 with a byte-order mark. Bounds: 16 MiB, 200 levels,
/// 1,000,000 nodes (also after aliases). Duplicate keys are left to Map.
Result<Node> load(std::string_view text, std::string_view file, Dialect dialect = Dialect::Yaml11);

/// Complaints of one pass over a document, in the order in which they were found.
class Complaints {
public:
    /// `takesUnknownKeys`: they are noted in unknownKeys(), and are no complaints.
    explicit Complaints(std::string file, bool takesUnknownKeys = false)
        : m_file(std::move(file))
        , m_takesUnknownKeys(takesUnknownKeys)
    {
    }

    void add(const Node& where, std::string message) { add(where.line, where.column, std::move(message)); }
    void add(int line, int column, std::string message);
    /// A key that Go's `type` does not have.
    void addUnknown(const Node& key, const std::string& type);
    const std::vector<UnknownKey>& unknownKeys() const { return m_unknownKeys; }
    bool empty() const { return m_errors.empty(); }
    const std::vector<Error>& all() const { return m_errors; }
    const std::string& file() const { return m_file; }

    /// One error: Go's "yaml: unmarshal errors:\n  line 5: …\n  line 7: …", at the first place.
    Error asError() const;

private:
    std::string m_file;
    bool m_takesUnknownKeys;
    std::vector<Error> m_errors;
    std::vector<UnknownKey> m_unknownKeys;
};

/// Reads the members of a map in the order of the file, as Go's yaml.v2 decodes a struct: what was not asked for is
/// unknown, and the first refusal of the file comes first, whatever order the code names the members in.
///
///     yaml::Map map(node, "config.plain", complaints);
///     map.read("group_wait", [&](const yaml::Node& n) { … });
///     map.string("receiver", receiver);
///     map.finish();          // reads; complains: field foo not found in type config.plain
class Map {
public:
    using Use = std::function<void(const Node&)>;

    /// `type` is the Go type's name that the original's messages use. A node that is neither
    /// a map nor null is complained about: cannot unmarshal !!str `x` into config.plain.
    Map(const Node& node, std::string type, Complaints& complaints)
        : m_node(node)
        , m_type(std::move(type))
        , m_complaints(complaints)
    {
    }
    Map(const Map&) = delete;
    Map& operator=(const Map&) = delete;

    /// `use` gets the member, null too. It is called again for each merged map that has the member, and then reads
    /// into the same value.
    void read(std::string_view key, Use use);

    // The common types. Null sets the zero value, as in the original.
    void string(std::string_view key, std::string& out);
    void boolean(std::string_view key, bool& out);
    void integer(std::string_view key, long long& out);
    void number(std::string_view key, double& out);
    void strings(std::string_view key, std::vector<std::string>& out);

    /// Reads what was asked for, and complains about unknown and duplicate keys.
    void finish();

private:
    const Node& m_node;
    std::string m_type;
    Complaints& m_complaints;
    std::map<std::string, Use, std::less<>> m_members;
};

/// Reads a map with free keys. `use` puts a pair where it belongs, and returns false if the key was there already, which
/// is complained about: key "a" already set in map. Null has no pairs.
void readPairs(const Node& node, std::string_view type, Complaints& complaints,
    const std::function<bool(const Node& key, const Node& value)>& use);
/// The same for texts by name; those that `out` has stay, as in Go.
void readTexts(const Node& node, std::string_view type, Complaints& complaints, std::map<std::string, std::string>& out,
    std::string_view valueType = "string");

// Conversions of one scalar with Go's complaint: cannot unmarshal !!str `x` into int. `type` is
// the Go type that the complaint names. Null is nothing, without a complaint.
std::optional<std::string> toString(const Node& node, Complaints& complaints, std::string_view type = "string");
std::optional<bool> toBool(const Node& node, Complaints& complaints);
std::optional<long long> toInteger(const Node& node, Complaints& complaints, std::string_view type = "int");
std::optional<double> toNumber(const Node& node, Complaints& complaints);
/// A list of strings; a null element is "". Nothing for null, or (with a complaint) for no list.
std::optional<std::vector<std::string>> toStrings(const Node& node, Complaints& complaints);

/// What Go's package takes a node for: !!str !!int !!float !!bool !!null !!timestamp !!seq !!map.
std::string_view tagOf(const Node& node);
/// cannot unmarshal !!str `abcdefg...` into TYPE
void complainAboutType(const Node& node, std::string_view type, Complaints& complaints);

/// Go yaml.v2's plain, single- or double-quoted spelling of a string, for canonical output on one line.
std::string quoteScalar(std::string_view text);

/// The spelling of a value that may take several lines: literal blocks, and long texts folded
/// behind column 80, as Go's yaml.v2 writes them. `column` (from 0) is where the value starts,
/// `indent` what stands before its further lines (the parent's indent + 2).
std::string blockScalar(std::string_view text, std::size_t indent, std::size_t column);

} // namespace halab::yaml
