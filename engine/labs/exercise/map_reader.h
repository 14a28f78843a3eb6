#pragma once

// The members of one map of an exercise file, taken by name; what nobody took is unknown.
// Its complaints are sentences for authors (yaml::Map speaks Go's words instead, for the two
// servers' configurations).

#include "base/time.h"
#include "base/yaml.h"
#include "exercise/translation.h"

#include <functional>
#include <initializer_list>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lab {

/// What the reading of one file shares.
struct Reading {
    explicit Reading(std::string file) : complaints(std::move(file)) {}

    yaml::Complaints complaints;
    std::vector<std::string> timings;
    std::string timing;
    std::set<std::string> textNames; ///< that a {{text}} may use
    /// A placeholder that names an action, and its text. It can be validated only once all steps are read.
    struct ActionText {
        std::string placeholder;
        yaml::Node node;
    };
    std::vector<ActionText> actionTexts;
    std::map<std::string, std::vector<std::string>> pools; ///< what each variable can be
    std::vector<SourceText> texts; ///< that a reader sees, as they came
    std::vector<SourceText> eventKinds; ///< See Exercise::eventKinds.
    /// A file beside lab.yaml as a node would be given it at `path`, in this timing.
    std::function<std::string(const std::string& source, const std::string& path, const yaml::Node& where)> fileFor;

    void complain(const yaml::Node& where, std::string message) { complaints.add(where, std::move(message)); }
    /// All complaints as one error at the first place, in the order of the file. There must be one.
    Error asError() const;
};

class MapReader {
public:
    /// `what` names the thing in sentences: "a check".
    MapReader(const yaml::Node& node, std::string what, Reading& reading);

    const yaml::Node* optional(std::string_view key);
    const yaml::Node* required(std::string_view key);

    // Absent leaves `out` alone, and says so by returning false.
    bool string(std::string_view key, std::string& out);
    bool integer(std::string_view key, int& out, int min, int max);
    bool number(std::string_view key, double& out);
    bool boolean(std::string_view key, bool& out);
    bool duration(std::string_view key, Duration& out);
    bool strings(std::string_view key, std::vector<std::string>& out); ///< a list, or one
    bool choice(std::string_view key, std::string& out, const std::vector<std::string>& choices);
    bool stringMap(std::string_view key, std::map<std::string, std::string>& out);
    /// A text for people: at most 90 words, {{names}} known.
    bool text(std::string_view key, std::string& out);

    // Like string(), strings() and text(), but an absent key is a mistake.
    bool requiredString(std::string_view key, std::string& out) { return required(key) && string(key, out); }
    bool requiredStrings(std::string_view key, std::vector<std::string>& out)
    {
        return required(key) && strings(key, out);
    }
    bool requiredText(std::string_view key, std::string& out) { return required(key) && text(key, out); }

    /// Reads the name of an event kind, and adds it to Reading::eventKinds.
    void eventKind(std::string_view key, std::string& out);

    /// The texts of a key that was read otherwise are for people, too: one, a list, or the values of a map.
    void areShown(std::string_view key);

    /// Complains about unknown and duplicate keys.
    void finish();

    const yaml::Node& node() const { return m_node; }
    const std::string& what() const { return m_what; }
    std::size_t size() const { return m_node.members.size(); }

private:
    const yaml::Node& m_node;
    std::string m_what;
    Reading& m_reading;
    std::set<std::string, std::less<>> m_known;
    bool m_isMap = false;
};

// One value each. Complaints name `what`.
bool readString(const yaml::Node& node, std::string_view what, Reading& reading, std::string& out);
/// "15s", or one a timing: {workshop: 30s, classroom: 2s}.
bool readDuration(const yaml::Node& node, std::string_view what, Reading& reading, Duration& out);
bool readText(const yaml::Node& node, std::string_view what, Reading& reading, std::string& out);
bool readNumber(const yaml::Node& node, std::string_view what, Reading& reading, double& out);

} // namespace halab::lab
