#include "gui/inspector/configuration/node_config_draft.h"

#include "base/edit/line_diff.h"
#include "cluster/nodes/kinds.h"
#include "gui/inspector/configuration/error_explanation.h"
#include "gui/inspector/configuration/line_difference.h"
#include "gui/kit/widgets/text/display_text.h"

#include <algorithm>

namespace halab::app {

namespace {

lab::FlagValues flagValuesByName(const QList<FlagText>& flags)
{
    lab::FlagValues values;
    for (const auto& flag : flags)
        values[flag.name.toStdString()].push_back(flag.value.toStdString());
    return values;
}

/// Converts CRLF to LF and escapes invisible characters.
QString toEditorText(const std::string& text)
{
    return sanitizeText(QString::fromStdString(text).replace(QStringLiteral("\r\n"), QStringLiteral("\n")));
}

/// Returns true if the editor can show `text` without escaping any character. Changed line endings and invalid UTF-8
/// are not counted as a loss.
bool isLosslessInEditor(const std::string& text)
{
    return toEditorText(text).toStdString() ==
        QString::fromStdString(text).replace(QStringLiteral("\r\n"), QStringLiteral("\n")).toStdString();
}

} // namespace

QList<FlagText> flagsFromArguments(const std::vector<std::string>& arguments)
{
    QList<FlagText> flags;
    for (const auto& argument : arguments) {
        const auto text = QString::fromStdString(argument);
        const auto equals = text.indexOf(u'=');
        if (equals > 0)
            flags << FlagText{text.mid(2, equals - 2), text.mid(equals + 1)};
        else if (text.startsWith(QStringLiteral("--no-")))
            flags << FlagText{text.mid(5), QStringLiteral("false")};
        else
            flags << FlagText{text.mid(2), QStringLiteral("true")};
    }
    return flags;
}

std::vector<std::string> flagsToArguments(const QList<FlagText>& flags)
{
    std::vector<std::string> arguments;
    for (const auto& [name, value, error] : flags)
        arguments.push_back(value == u"true" ? "--" + name.toStdString()
                : value == u"false"          ? "--no-" + name.toStdString()
                                             : "--" + name.toStdString() + "=" + value.toStdString());
    return arguments;
}

QString joinFlagValues(const QList<FlagText>& flags, QStringView name)
{
    QStringList values;
    for (const auto& flag : flags)
        if (flag.name == name)
            values << flag.value;
    return values.join(u',');
}

const NodeConfigDraft::File* NodeConfigDraft::file(const QString& path) const
{
    const auto found = std::ranges::find(m_files, path, &File::path);
    return found == m_files.end() ? nullptr : &*found;
}

void NodeConfigDraft::syncWithNode(const lab::NodeSettings& settings)
{
    QList<File> files;
    for (const auto& file : settings.files) {
        const auto path = QString::fromStdString(file.path);
        const auto current = toEditorText(file.text);
        const auto* existing = this->file(path);
        const bool hasEdits = existing && existing->edited != existing->mounted;
        files << File{.path = path,
            .edited = hasEdits ? existing->edited : current,
            .mounted = current,
            .original = toEditorText(file.given),
            .isEditable = isLosslessInEditor(file.text) && isLosslessInEditor(file.given)};
    }
    m_files = files;
    const auto flags = flagsFromArguments(settings.flags);
    if (!hasUnsentFlags())
        m_flags = flags;
    m_mountedFlags = flags;
    m_originalFlags = flagsFromArguments(settings.givenFlags);
}

void NodeConfigDraft::setFileText(const QString& path, const QString& text)
{
    for (auto& file : m_files)
        if (file.path == path && file.isEditable)
            file.edited = text;
}

bool NodeConfigDraft::hasUnsentFiles() const
{
    return std::ranges::any_of(m_files, [](const File& file) { return file.edited != file.mounted; });
}

bool NodeConfigDraft::hasUnsentFlags() const { return flagValuesByName(m_flags) != flagValuesByName(m_mountedFlags); }

QString NodeConfigDraft::flagsError(lab::NodeKind kind) const
{
    for (const auto& flag : m_flags)
        if (!flag.error.isEmpty())
            return flag.error;
    const auto checked = lab::kindOf(kind).validateArguments(flagsToArguments(m_flags));
    return checked ? QString() : withErrorExplanation(QString::fromStdString(checked.error().toString()));
}

bool NodeConfigDraft::matchesOriginal() const
{
    return flagValuesByName(m_flags) == flagValuesByName(m_originalFlags) &&
        flagValuesByName(m_mountedFlags) == flagValuesByName(m_originalFlags) &&
        std::ranges::all_of(
            m_files, [](const File& file) { return file.edited == file.original && file.mounted == file.original; });
}

std::vector<lab::LabCommand> NodeConfigDraft::unsentCommands(const std::string& node, bool withFlags) const
{
    std::vector<lab::LabCommand> commands;
    for (const auto& file : m_files)
        if (file.edited != file.mounted)
            commands.push_back({.fault = "config.set",
                .node = node,
                .otherNode = {},
                .file = file.path.toStdString(),
                .text = file.edited.toStdString()});
    if (withFlags && hasUnsentFlags()) {
        auto values = flagValuesByName(m_flags);
        for (const auto& flag : m_mountedFlags)
            values.try_emplace(flag.name.toStdString()); // A flag without values is removed.
        commands.push_back({.fault = "args.set", .node = node, .otherNode = {}, .flags = values});
    }
    return commands;
}

std::vector<lab::LabCommand> NodeConfigDraft::commit(const std::string& node, bool withFlags)
{
    auto commands = unsentCommands(node, withFlags);
    if (matches(sentState(m_undoneCommits)))
        m_undoStack.resize(m_undoStack.size() - m_undoneCommits);
    else if (!commands.empty())
        m_undoStack << sentState(0);
    if (m_undoStack.size() > undoStatesMax)
        m_undoStack.removeFirst();
    m_undoneCommits = 0;
    for (auto& file : m_files)
        file.mounted = file.edited;
    if (withFlags)
        m_mountedFlags = m_flags;
    return commands;
}

NodeConfigDraft::UndoState NodeConfigDraft::sentState(qsizetype commits) const
{
    if (commits > 0)
        return m_undoStack[m_undoStack.size() - commits];
    UndoState state{.files = {}, .flags = m_mountedFlags};
    for (const auto& file : m_files)
        state.files[file.path] = file.mounted;
    return state;
}

NodeConfigDraft::UndoState NodeConfigDraft::stateBeforeLatestChange() const
{
    return sentState(hasUnsentFiles() || hasUnsentFlags() || m_undoStack.isEmpty() ? 0 : 1);
}

bool NodeConfigDraft::matches(const UndoState& state) const
{
    return flagValuesByName(m_flags) == flagValuesByName(state.flags) &&
        std::ranges::all_of(
            m_files, [&](const File& file) { return file.edited == state.files.value(file.path, file.edited); });
}

bool NodeConfigDraft::canUndo() const
{
    return m_undoneCommits < m_undoStack.size() || !matches(sentState(m_undoneCommits));
}

void NodeConfigDraft::undo()
{
    if (m_undoneCommits < m_undoStack.size() && matches(sentState(m_undoneCommits)))
        ++m_undoneCommits;
    const auto before = sentState(m_undoneCommits);
    for (auto& file : m_files)
        file.edited = before.files.value(file.path, file.edited);
    m_flags = before.flags;
}

bool NodeConfigDraft::copyFileChange(const NodeConfigDraft& source, const QString& path)
{
    const auto *own = file(path), *changed = source.file(path);
    if (!own || !changed)
        return false;
    const auto before = source.stateBeforeLatestChange().files.value(path, changed->edited);
    const auto merge = [own](const QString& from, const QString& to) {
        return edit::mergeLineChanges(own->edited.toStdString(), from.toStdString(), to.toStdString());
    };
    // A file that has the change already must not get its new lines twice.
    if (diffLines(own->edited, changed->edited).count() < diffLines(own->edited, before).count())
        return merge(changed->edited, before).has_value();
    const auto merged = merge(before, changed->edited);
    if (merged)
        setFileText(path, QString::fromStdString(*merged));
    return merged.has_value();
}

bool NodeConfigDraft::copyFlagChange(const NodeConfigDraft& source)
{
    auto before = flagValuesByName(source.stateBeforeLatestChange().flags), after = flagValuesByName(source.m_flags),
         own = flagValuesByName(m_flags);
    for (const auto& entry : before)
        after.try_emplace(entry.first);
    auto flags = m_flags;
    for (const auto& [key, values] : after) {
        if (values == before[key] || values == own[key])
            continue;
        if (own[key] != before[key])
            return false;
        const auto name = QString::fromStdString(key);
        flags.removeIf([&](const FlagText& flag) { return flag.name == name; });
        for (const auto& value : values)
            flags << FlagText{name, QString::fromStdString(value)};
    }
    m_flags = flags;
    return true;
}

void NodeConfigDraft::resetToOriginal()
{
    for (auto& file : m_files)
        file.edited = file.original;
    m_flags = m_originalFlags;
}

void NodeConfigDraft::discardEdits()
{
    for (auto& file : m_files)
        file.edited = file.mounted;
    m_flags = m_mountedFlags;
    m_undoStack.clear();
    m_undoneCommits = 0;
}

} // namespace halab::app
