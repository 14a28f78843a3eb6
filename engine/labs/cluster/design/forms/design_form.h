#pragma once

// The settings of a design's parts as forms. A form is read from the servers' files and written back to them. It
// changes only the fields that it is given, so comments and unknown keys stay.

#include "base/result.h"
#include "cluster/design/document.h"
#include "exercise/design_edit.h"

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace halab::lab {

/// Drafts store these numbers, so the order must not change.
enum class PartKind { Machine, Targets, Receiver, Rule, Server, Probe, Inhibition };

/// A machine, a scrape job, a receiver of alertmanager.yml, an alerting rule, a server, a probe or an inhibition.
struct DesignPart {
    PartKind kind = PartKind::Machine;
    std::string name = {}; ///< Empty for a part that is yet to be added.

    bool operator==(const DesignPart&) const = default;
};

using FormValues = std::map<std::string, std::string>; ///< By FormField::key.

inline constexpr char presetField[] = "preset"; ///< The key of the field that chooses the defaults of a new part.
inline constexpr char nameField[] = "name"; ///< The key of the field that renames a part.

/// All texts are translated.
struct FormField {
    /// The value of `Ticks` lists the ticked choices in alphabetical order, between commas.
    enum class Input { Line, Lines, Choice, Ticks };
    struct Choice {
        std::string value, label;

        bool operator==(const Choice&) const = default;
    };

    std::string key; ///< Journals store it, so it must not change.
    std::string label;
    Input input = Input::Line;
    std::vector<Choice> choices = {};
    std::string placeholder = {}, hint = {};
    std::string problem = {}; ///< Why `value` cannot be written. Empty if it can. Never quotes a secret.
    std::string value = {};
};

struct DesignForm {
    std::vector<FormField> fields;
    std::vector<std::string> replicas = {}; ///< The servers to which a change applies, unless only one is chosen.

    FormValues values() const;
    /// Returns the first field with a problem, or nullptr.
    const FormField* firstProblem() const;
};

/// Returns the form of `part`, with the values of `typed` in place of the stored ones. It has no fields if the part
/// does not exist. `onlyNode` selects one replica's files.
DesignForm readForm(const ClusterDesign& design, const DesignPart& part, const FormValues& typed = {},
    const std::string& onlyNode = {});

/// Writes `values` to the part, or adds it. Returns its name. Fails if a value has a problem, or if a server would no
/// longer load its files. After an error, `design` must be discarded.
Result<std::string> writeForm(
    ClusterDesign& design, const DesignPart& part, const FormValues& values, const std::string& onlyNode);

/// Removes a job, a receiver with its routes, a rule or an inhibition.
Status removeDesignPart(ClusterDesign& design, const DesignPart& part, const std::string& onlyNode);

/// Returns the names of all parts of this kind.
std::vector<std::string> listDesignParts(const ClusterDesign& design, PartKind kind);

/// Returns each job and receiver with each node that it leads to. `nodes` includes the mocks.
std::vector<std::pair<DesignPart, std::string>> listNodesOfParts(const std::vector<NodeSpec>& nodes);

/// Returns the parts that the card of `node` shows: the server, or the jobs or receivers that lead to it. `nodes`
/// includes the mocks.
std::vector<DesignPart> findPartsOfNode(const std::vector<NodeSpec>& nodes, const std::string& node);

/// Returns the severity for urgent alerts that a route of the design asks for, or std::nullopt.
std::optional<std::string> findUrgentSeverity(const ClusterDesign& design);

/// Returns the kind of server in whose files such parts stand, or std::nullopt for machines and servers.
std::optional<NodeKind> serverKindOf(PartKind kind);

/// Returns an edit with the verb DesignEdit::configure or DesignEdit::removePart.
DesignEdit makePartEdit(const char* verb, const DesignPart& part, FormValues values = {}, std::string onlyNode = {});
Result<DesignPart> partOfEdit(const DesignEdit& edit);

} // namespace halab::lab
