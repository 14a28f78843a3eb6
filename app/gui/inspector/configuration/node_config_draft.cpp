#include "gui/inspector/configuration/node_config_draft.h"

#include "cluster/nodes/kinds.h"
#include "gui/inspector/configuration/error_explanation.h"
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

const NodeConfigDraft::File* NodeConfigDraft::file(const QString& path) const
{
    const auto found =
        std::find_if(m_files.begin(), m_files.end(), [&](const File& file) { return file.path == path; });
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
    return std::any_of(m_files.begin(), m_files.end(), [](const File& file) { return file.edited != file.mounted; });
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
        std::all_of(m_files.begin(), m_files.end(),
            [](const File& file) { return file.edited == file.original && file.mounted == file.original; });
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
    UndoState before{.files = {}, .flags = m_mountedFlags};
    auto commands = unsentCommands(node, withFlags);
    for (auto& file : m_files) {
        before.files[file.path] = file.mounted;
        file.mounted = file.edited;
    }
    if (withFlags)
        m_mountedFlags = m_flags;
    if (!commands.empty() && !m_isUndoing) {
        m_undoStack << before;
        if (m_undoStack.size() > undoStatesMax)
            m_undoStack.removeFirst();
    }
    m_isUndoing = false;
    return commands;
}

void NodeConfigDraft::undo()
{
    if (m_undoStack.isEmpty())
        return;
    const auto before = m_undoStack.takeLast();
    for (auto& file : m_files)
        file.edited = before.files.value(file.path, file.edited);
    m_flags = before.flags;
    m_isUndoing = true;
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
    m_isUndoing = false;
}

} // namespace halab::app
