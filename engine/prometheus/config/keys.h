#pragma once

// A block of the configuration is described once: its keys in the order in which the original prints them, each with
// the releases that know it. What reads, completes and prints a configuration goes over the same descriptions,
// keysOf().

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

/// A version that none of our releases has reached.
inline constexpr int laterVersion = 1000;

struct Key {
    const char* name;
    int since = 0; ///< the version that brought it, 253 is 2.53; 0 = all have it
    int until = 0; ///< the version that dropped or changed it; 0 = none
    int alwaysUntil = 0; ///< before this version it is printed also where it says nothing
    bool isIdle = false; ///< read and checked, and nothing comes of it

    constexpr Key(const char* key)
        : name(key)
    {
    } // a name alone is a key of every release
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

/// What is wrong with a block as a whole, and at which of its keys; without a text nothing is.
struct Complaint {
    std::string text;
    const char* key = "";
    std::size_t item = 0; ///< of a list, from 1; 0 = all of it

    Complaint() = default;
    Complaint(std::string message, const char* at = "", std::size_t itemOfIt = 0)
        : text(std::move(message))
        , key(at)
        , item(itemOfIt)
    {
    }
};

/// Goes over the keys of a block. What it does with them is its own.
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
    /// The block was just made: the moment for defaults that depend on the release.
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
    /// `type`: Go's name of it.
    virtual void labels(const Key&, model::Labels&, const char* /*type*/) { }
    virtual void relabels(const Key&, RelabelConfigs&, const char* /*complaintOfNull*/) { }
    virtual void headers(const Key&, std::map<std::string, outbound::HeaderValues>&) { }
    /// A key that is known by its name alone.
    virtual void opaque(const Key&) { }

    /// Looks at the whole when all keys are read, and may complete it; a complaint refuses the block.
    virtual void check(const std::function<Complaint()>&) { }

    /// A text that only the description needs, to check it or to put it elsewhere.
    std::string& note() { return m_notes.emplace_back(); }
    long long& note(long long number) { return m_numbers.emplace_back(number); }
    /// A switch that is read, and is not kept.
    void idleSwitch(const Key& key) { boolean(key.idle(), m_switches.emplace_back()); }

    /// A block that may be missing. Go's type, for complaints; one of its own reader is called `plain`.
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
    /// A block that is always there, with its defaults; `unsaid` is what null makes of it.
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

    struct Block {
        const char* type;
        bool isThere;
        std::function<void()> clear;
        std::function<bool(bool anew)> make; ///< true where the value is a new one
        std::function<void(Keys&)> describe;
    };
    virtual void visitBlock(const Key&, const Block& block)
    {
        if (block.isThere)
            block.describe(*this);
    }

    struct ListType {
        const char* list; ///< "[]*config.RemoteWriteConfig"
        const char* item; ///< "config.plain"
        const char* complaintOfNull; ///< empty = a null is an element; behind a blank at its end comes the key
    };
    template <class T> void list(const Key& key, const ListType& type, std::vector<T>& values)
    {
        visitList(key,
            {.type = type,
                .size = values.size(),
                .clear = [&values] { values.clear(); },
                .grow = [&values] { values.emplace_back(); },
                .describe = [&values](Keys& keys, std::size_t i) { keysOf(keys, values[i]); }});
    }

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
