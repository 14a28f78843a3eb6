#pragma once

// What each kind of form supplies to design_form.cpp.

#include "cluster/design/forms/design_form.h"

#include <string_view>

namespace halab::lab {

/// A part in the files of one server.
struct FormContext {
    const ClusterDesign& design;
    const NodeSpec& server; ///< An empty spec for a machine, or if the design has no such server yet.
    const std::string& name; ///< Empty for a new part.
    std::string preset = {}; ///< The value of `presetField`.
};

/// The values of a form before and after an edit.
struct FormChange {
    std::string name; ///< The part's name before the edit. Empty for a new part.
    FormValues before, after;
    bool isSelected = true; ///< For a server's form: true for that server, and false for its replicas.

    bool isNew() const { return name.empty(); }
    bool changes(const std::string& key) const
    {
        return after.contains(key) && (isNew() || !before.contains(key) || before.at(key) != after.at(key));
    }
};

struct FormDefinition {
    PartKind kind;
    std::string_view keyword;
    std::optional<NodeKind> serverKind;
    /// Returns the names of the parts in the server's files. nullptr for machines and servers.
    std::vector<std::string> (*list)(const NodeSpec& server);
    /// Returns the stored values, or the defaults of a new part.
    FormValues (*read)(const FormContext& context);
    /// Returns the fields that apply to `values`, with their problems. The caller fills in FormField::value.
    std::vector<FormField> (*fields)(const FormContext& context, const FormValues& values);
    /// Writes the change to the files of `server`, which is a node of `design`, or nullptr for a machine.
    Status (*write)(ClusterDesign& design, NodeSpec* server, const FormChange& change);
    /// nullptr for machines and servers, which DesignEdit::remove removes.
    Status (*remove)(ClusterDesign& design, NodeSpec& server, const std::string& name);
    /// Returns the name of a part with these values. nullptr if `nameField` has it.
    std::string (*nameOf)(const FormValues& values) = nullptr;
};

extern const FormDefinition machineForm, targetsForm, receiverForm, ruleForm, serverForm, probeForm, inhibitionForm;

/// Returns the value of a field, or an empty string.
std::string formValue(const FormValues& values, const std::string& key);

/// Returns why `name` cannot be the name of a part, given the names of all such parts. Empty if it can.
std::string findNameProblem(const std::string& name, const FormContext& context, const std::vector<std::string>& names);

/// Returns why `text` is no duration such as 5m, or an empty string. An empty text selects the default.
std::string findDurationProblem(const std::string& text);

} // namespace halab::lab
