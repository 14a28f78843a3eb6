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
inline constexpr int farFutureVersion = 1000;

/// A key of prometheus.yml, with the releases that have it. The builder methods return a modified copy.
struct ConfigKey {
    const char* name;
    int since = 0; ///< the version that added the key (253 is 2.53); 0 = all versions
    int until = 0; ///< the version that removed or changed the key; 0 = none
    int alwaysPrintedUntil = 0; ///< Releases before this version print the key even if its value is empty or zero.
    bool isIgnored = false; ///< the key is parsed and validated, but has no effect

    constexpr ConfigKey(const char* key)
        : name(key)
    {
    } // implicit: a plain name is a key that every release has
    constexpr ConfigKey addedIn(int version) const
    {
        ConfigKey key = *this;
        key.since = version;
        return key;
    }
    constexpr ConfigKey removedIn(int version) const
    {
        ConfigKey key = *this;
        key.until = version;
        return key;
    }
    constexpr ConfigKey alwaysPrintedBefore(int version) const
    {
        ConfigKey key = *this;
        key.alwaysPrintedUntil = version;
        return key;
    }
    /// Returns a copy of this key, marked as always printed: every Prometheus release includes the key in its printed
    /// configuration, even if the value is empty or zero.
    constexpr ConfigKey alwaysPrinted() const { return alwaysPrintedBefore(farFutureVersion); }
    constexpr ConfigKey ignored() const
    {
        ConfigKey key = *this;
        key.isIgnored = true;
        return key;
    }

    bool isAlwaysPrinted(const Traits& traits) const
    {
        return alwaysPrintedUntil != 0 && !traits.isAtLeast(alwaysPrintedUntil);
    }
    bool existsIn(const Traits& traits) const
    {
        return traits.isAtLeast(since) && (until == 0 || !traits.isAtLeast(until));
    }
};

/// The result of validating a configuration block. An empty `text` means that the block is valid.
struct BlockError {
    std::string text;
    /// The key at which the error is reported, or empty for the block itself.
    const char* key = "";
    /// If the key's value is a list, the 1-based index of the item that has the error. 0 if the error concerns the
    /// entire value.
    std::size_t item = 0;

    BlockError() = default;
    BlockError(std::string message, const char* keyName = "", std::size_t itemNumber = 0)
        : text(std::move(message))
        , key(keyName)
        , item(itemNumber)
    {
    }
};

/// Visits the keys of a configuration block. keysOf() calls one method per key, named after the value's type, and
/// passes the field that holds the value.
class ConfigVisitor {
public:
    explicit ConfigVisitor(const Traits& traits)
        : m_traits(traits)
    {
    }
    virtual ~ConfigVisitor() = default;
    ConfigVisitor(const ConfigVisitor&) = delete;
    ConfigVisitor& operator=(const ConfigVisitor&) = delete;

    const Traits& traits() const { return m_traits; }
    /// Returns true if the block was just created, so that keysOf() should set its release-dependent defaults.
    virtual bool isNewBlock() const { return false; }

    virtual void text(const ConfigKey&, std::string&) { }
    virtual void secret(const ConfigKey&, std::string&) { }
    virtual void url(const ConfigKey&, std::string&) { }
    virtual void tlsVersion(const ConfigKey&, std::string&) { }
    virtual void path(const ConfigKey&, std::string&) { }
    virtual void paths(const ConfigKey&, std::vector<std::string>&) { }
    virtual void boolean(const ConfigKey&, bool&) { }
    virtual void optionalBoolean(const ConfigKey&, std::optional<bool>&) { }
    virtual void duration(const ConfigKey&, Duration&) { }
    virtual void unsignedInteger(const ConfigKey&, std::uint64_t&) { }
    virtual void integer(const ConfigKey&, long long&) { }
    virtual void number(const ConfigKey&, double&) { }
    virtual void byteSize(const ConfigKey&, std::uint64_t&) { }
    virtual void stringList(const ConfigKey&, std::vector<std::string>&, const char* = "[]string") { }
    virtual void secrets(const ConfigKey&, std::vector<std::string>&) { }
    virtual void stringMap(const ConfigKey&, std::map<std::string, std::string>&) { }
    virtual void stringListMap(const ConfigKey&, std::map<std::string, std::vector<std::string>>&) { }
    virtual void secretListMap(const ConfigKey&, std::map<std::string, std::vector<std::string>>&) { }
    /// Visits a label set. `type` is its Go type name.
    virtual void labels(const ConfigKey&, model::Labels&, const char* /*type*/) { }
    /// Visits a list of relabelling rules. The last argument is the error message for a null item.
    virtual void relabelConfigs(const ConfigKey&, RelabelConfigs&, const char* /*nullItemError*/) { }
    virtual void headers(const ConfigKey&, std::map<std::string, outbound::HeaderValues>&) { }
    /// Visits a key whose value is accepted without being parsed or stored.
    virtual void opaque(const ConfigKey&) { }

    /// Registers a function that runs after all keys of the block are parsed. It may fill in defaults, and it rejects
    /// the block by returning an error.
    virtual void addValidator(const std::function<BlockError()>&) { }

    /// Returns temporary storage that lives as long as the visitor. Use it for a key that has no field because its
    /// value is only validated or copied elsewhere.
    std::string& scratchValue() { return m_scratchStrings.emplace_back(); }
    long long& scratchValue(long long number) { return m_scratchIntegers.emplace_back(number); }
    /// Visits a boolean key whose value is parsed and discarded.
    void ignoredBoolean(const ConfigKey& key) { boolean(key.ignored(), m_scratchBooleans.emplace_back()); }

    /// Visits an optional nested block. `type` is its Go type name, for error messages. Go types with their own
    /// unmarshaller are named `plain`.
    template <class T> void block(const ConfigKey& key, const char* type, std::optional<T>& value)
    {
        visitBlock(key,
            {.goType = type,
                .isPresent = value.has_value(),
                .clear = [&value] { value.reset(); },
                .create =
                    [&value](bool reset) {
                        const bool isCreated = reset || !value;
                        if (isCreated)
                            value.emplace();
                        return isCreated;
                    },
                .visitKeys = [&value](ConfigVisitor& keys) { keysOf(keys, *value); }});
    }
    /// Visits a nested block that always exists, with default values if the file omits it.
    template <class T> void block(const ConfigKey& key, const char* type, T& value, const T& valueIfNull = {})
    {
        visitBlock(key,
            {.goType = type,
                .isPresent = true,
                .clear = [&value, valueIfNull] { value = valueIfNull; },
                .create =
                    [&value](bool reset) {
                        if (reset)
                            value = T();
                        return reset;
                    },
                .visitKeys = [&value](ConfigVisitor& keys) { keysOf(keys, value); }});
    }

    /// A nested block of prometheus.yml. Its callbacks let a visitor create, clear and visit the block without knowing
    /// its C++ type.
    struct Block {
        const char* goType;
        bool isPresent;
        std::function<void()> clear = [] {};
        /// Creates the value if it is missing. If `reset` is true, also replaces an existing value with a default one.
        /// Returns true if the value is new.
        std::function<bool(bool reset)> create = [](bool) { return false; };
        std::function<void(ConfigVisitor&)> visitKeys;
    };
    virtual void visitBlock(const ConfigKey&, const Block& block)
    {
        if (block.isPresent)
            block.visitKeys(*this);
    }

    /// The texts used in error messages about a list.
    struct ListType {
        /// The list's Go type as it appears in error messages, such as "[]*config.RemoteWriteConfig".
        const char* goListType;
        const char* goItemType; ///< The Go type name of a list item for error messages, such as "config.plain".
        /// The error for a null item, or empty if null items are allowed. If it ends in a space, the key name is
        /// appended.
        const char* nullItemError;
    };
    /// Visits a list of nested blocks.
    template <class T> void list(const ConfigKey& key, const ListType& type, std::vector<T>& values)
    {
        visitList(key,
            {.type = type,
                .size = values.size(),
                .clear = [&values] { values.clear(); },
                .appendItem = [&values] { values.emplace_back(); },
                .visitKeys = [&values](ConfigVisitor& keys, std::size_t i) { keysOf(keys, values[i]); }});
    }

    /// Type-erased access to a list of nested blocks.
    struct List {
        ListType type;
        std::size_t size;
        std::function<void()> clear, appendItem;
        std::function<void(ConfigVisitor&, std::size_t)> visitKeys;
    };
    virtual void visitList(const ConfigKey&, const List& list)
    {
        for (std::size_t i = 0; i < list.size; ++i)
            list.visitKeys(*this, i);
    }

private:
    const Traits& m_traits;
    std::deque<std::string> m_scratchStrings;
    std::deque<long long> m_scratchIntegers;
    std::deque<bool> m_scratchBooleans;
};

} // namespace halab::prometheus
