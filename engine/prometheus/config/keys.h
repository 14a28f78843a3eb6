#pragma once

// The schema of prometheus.yml. Each block is described once, by a keysOf() overload that passes its keys to a
// ConfigVisitor in the order in which Prometheus prints them. Parsing, path resolution and printing are all visitors of
// these descriptions.

#include "base/time.h"
#include "host/outbound/client_config.h"
#include "model/labels.h"
#include "prometheus/relabel/relabel.h"
#include "prometheus/traits.h"

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace halab::prometheus {

/// A version number higher than that of any emulated release.
inline constexpr int laterVersion = 1000;

/// A key of prometheus.yml, with the releases that have it. The builder methods return a modified copy.
struct Key {
    const char* name;
    int since = 0; ///< the version that added the key (253 is 2.53); 0 = all versions
    int until = 0; ///< the version that removed or changed the key; 0 = none
    int alwaysUntil = 0; ///< Releases before this version print the key even if its value is empty or zero.
    bool isIdle = false; ///< the key is parsed and validated, but has no effect

    constexpr Key(const char* key)
        : name(key)
    {
    } // implicit: a plain name is a key that every release has
    constexpr Key from(int version) const
    {
        Key key = *this;
        key.since = version;
        return key;
    }
    constexpr Key before(int version) const
    {
        Key key = *this;
        key.until = version;
        return key;
    }
    constexpr Key alwaysUntilVersion(int version) const
    {
        Key key = *this;
        key.alwaysUntil = version;
        return key;
    }
    /// Returns a copy that every release prints even if its value is empty or zero.
    constexpr Key always() const { return alwaysUntilVersion(laterVersion); }
    constexpr Key idle() const
    {
        Key key = *this;
        key.isIdle = true;
        return key;
    }

    bool isAlwaysPrinted(const Traits& traits) const { return alwaysUntil != 0 && !traits.knows(alwaysUntil); }
    bool isOf(const Traits& traits) const { return traits.knows(since) && (until == 0 || !traits.knows(until)); }
};

/// The result of validating a configuration block. An empty `text` means that the block is valid.
struct Complaint {
    std::string text;
    /// The key at which the error is reported, or empty for the block itself.
    const char* key = "";
    std::size_t item = 0; ///< 1-based index in the key's list; 0 = the entire value

    Complaint() = default;
    Complaint(std::string message, const char* at = "", std::size_t itemOfIt = 0)
        : text(std::move(message))
        , key(at)
        , item(itemOfIt)
    {
    }
};

/// Visits the keys of a configuration block. keysOf() calls one method per key, named after the value's type, and
/// passes the field that holds the value.
class Keys {
public:
    explicit Keys(const Traits& traits)
        : m_traits(traits)
    {
    }
    virtual ~Keys() = default;
    Keys(const Keys&) = delete;
    Keys& operator=(const Keys&) = delete;

    const Traits& traits() const { return m_traits; }
    /// Returns true if the block was just created, so that keysOf() should set its release-dependent defaults.
    virtual bool isNew() const { return false; }

    virtual void text(const Key&, std::string&) { }
    virtual void secret(const Key&, std::string&) { }
    virtual void url(const Key&, std::string&) { }
    virtual void tlsVersion(const Key&, std::string&) { }
    virtual void path(const Key&, std::string&) { }
    virtual void paths(const Key&, std::vector<std::string>&) { }
    virtual void boolean(const Key&, bool&) { }
    virtual void choice(const Key&, std::optional<bool>&) { }
    virtual void duration(const Key&, Duration&) { }
    virtual void count(const Key&, std::uint64_t&) { }
    virtual void integer(const Key&, long long&) { }
    virtual void number(const Key&, double&) { }
    virtual void byteSize(const Key&, std::uint64_t&) { }
    virtual void texts(const Key&, std::vector<std::string>&, const char* = "[]string") { }
    virtual void secrets(const Key&, std::vector<std::string>&) { }
    virtual void textsByName(const Key&, std::map<std::string, std::string>&) { }
    virtual void listsByName(const Key&, std::map<std::string, std::vector<std::string>>&) { }
    virtual void secretsByName(const Key&, std::map<std::string, std::vector<std::string>>&) { }
    /// Visits a label set. `type` is its Go type name.
    virtual void labels(const Key&, model::Labels&, const char* /*type*/) { }
    /// Visits a list of relabelling rules. The last argument is the error message for a null item.
    virtual void relabels(const Key&, RelabelConfigs&, const char* /*complaintOfNull*/) { }
    virtual void headers(const Key&, std::map<std::string, outbound::HeaderValues>&) { }
    /// Visits a key whose value is accepted without being parsed or stored.
    virtual void opaque(const Key&) { }

    /// Registers a function that runs after all keys of the block are parsed. It may fill in defaults, and it rejects
    /// the block by returning an error.
    virtual void check(const std::function<Complaint()>&) { }

    /// Returns storage for a value that has no field, because it is only validated or copied elsewhere. It lives as
    /// long as the visitor.
    std::string& note() { return m_notes.emplace_back(); }
    long long& note(long long number) { return m_numbers.emplace_back(number); }
    /// Visits a boolean key whose value is parsed and discarded.
    void idleSwitch(const Key& key) { boolean(key.idle(), m_switches.emplace_back()); }

    /// Visits an optional nested block. `type` is its Go type name, for error messages. Go types with their own
    /// unmarshaller are named `plain`.
    template <class T> void block(const Key& key, const char* type, std::optional<T>& value)
    {
        visitBlock(key,
            {.type = type,
                .isThere = value.has_value(),
                .clear = [&value] { value.reset(); },
                .make =
                    [&value](bool anew) {
                        const bool isMade = anew || !value;
                        if (isMade)
                            value.emplace();
                        return isMade;
                    },
                .describe = [&value](Keys& keys) { keysOf(keys, *value); }});
    }
    /// Visits a nested block that always exists, with default values if the file omits it.
    template <class T> void block(const Key& key, const char* type, T& value, const T& unsaid = {})
    {
        visitBlock(key,
            {.type = type,
                .isThere = true,
                .clear = [&value, unsaid] { value = unsaid; },
                .make =
                    [&value](bool anew) {
                        if (anew)
                            value = T();
                        return anew;
                    },
                .describe = [&value](Keys& keys) { keysOf(keys, value); }});
    }

    /// Type-erased access to a nested block.
    struct Block {
        const char* type;
        bool isThere;
        std::function<void()> clear;
        /// Creates the value if it is missing, or again if `reset` is true. Returns true if the value is new.
        std::function<bool(bool anew)> make;
        std::function<void(Keys&)> describe;
    };
    virtual void visitBlock(const Key&, const Block& block)
    {
        if (block.isThere)
            block.describe(*this);
    }

    /// The texts used in error messages about a list.
    struct ListType {
        const char* list; ///< "[]*config.RemoteWriteConfig"
        const char* item; ///< "config.plain"
        /// The error for a null item, or empty if null items are allowed. If it ends in a space, the key name is
        /// appended.
        const char* complaintOfNull;
    };
    /// Visits a list of nested blocks.
    template <class T> void list(const Key& key, const ListType& type, std::vector<T>& values)
    {
        visitList(key,
            {.type = type,
                .size = values.size(),
                .clear = [&values] { values.clear(); },
                .grow = [&values] { values.emplace_back(); },
                .describe = [&values](Keys& keys, std::size_t i) { keysOf(keys, values[i]); }});
    }

    /// Type-erased access to a list of nested blocks.
    struct List {
        ListType type;
        std::size_t size;
        std::function<void()> clear, grow;
        std::function<void(Keys&, std::size_t)> describe;
    };
    virtual void visitList(const Key&, const List& list)
    {
        for (std::size_t i = 0; i < list.size; ++i)
            list.describe(*this, i);
    }

private:
    const Traits& m_traits;
    std::deque<std::string> m_notes;
    std::deque<long long> m_numbers;
    std::deque<bool> m_switches;
};

} // namespace halab::prometheus
