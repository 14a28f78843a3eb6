#include "gui/inspector/configuration/draft.h"

#include "cluster/nodes/kinds.h"
#include "gui/inspector/configuration/plain_sentence.h"
#include "gui/kit/widgets/shown_text.h"

#include <algorithm>

namespace halab::app {

namespace {

lab::FlagValues valuesOf(const QList<FlagText>& flags)
{
    lab::FlagValues values;
    for (const auto& flag : flags)
        values[flag.name.toStdString()].push_back(flag.value.toStdString());
    return values;
}

/// Converts CRLF to LF and escapes invisible characters.
QString editable(const std::string& text)
{
    return shownText(QString::fromStdString(text).replace(QStringLiteral("\r\n"), QStringLiteral("\n")));
}

/// Returns true if toEditorText() changes nothing but line endings.
bool isWhole(const std::string& text)
{
    return editable(text).toStdString() ==
        QString::fromStdString(text).replace(QStringLiteral("\r\n"), QStringLiteral("\n")).toStdString();
}

} // namespace

QList<FlagText> flagsOf(const std::vector<std::string>& arguments)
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

std::vector<std::string> argumentsOf(const QList<FlagText>& flags)
{
    std::vector<std::string> arguments;
    for (const auto& [name, value, refusal] : flags)
        arguments.push_back(value == u"true" ? "--" + name.toStdString()
                : value == u"false"          ? "--no-" + name.toStdString()
                                             : "--" + name.toStdString() + "=" + value.toStdString());
    return arguments;
}

const Draft::File* Draft::file(const QString& path) const
{
    const auto found =
        std::find_if(m_files.begin(), m_files.end(), [&](const File& file) { return file.path == path; });
    return found == m_files.end() ? nullptr : &*found;
}

void Draft::take(const lab::NodeSettings& settings)
{
    QList<File> files;
    for (const auto& file : settings.files) {
        const auto path = QString::fromStdString(file.path);
        const auto now = editable(file.text);
        const auto* known = this->file(path);
        const bool isTyped = known && known->written != known->mounted;
        files << File{.path = path,
            .written = isTyped ? known->written : now,
            .mounted = now,
            .given = editable(file.given),
            .isWhole = isWhole(file.text) && isWhole(file.given)};
    }
    m_files = files;
    const auto flags = flagsOf(settings.flags);
    if (!hasUnsentFlags())
        m_flags = flags;
    m_mountedFlags = flags;
    m_givenFlags = flagsOf(settings.givenFlags);
}

void Draft::write(const QString& path, const QString& text)
{
    for (auto& file : m_files)
        if (file.path == path && file.isWhole)
            file.written = text;
}

bool Draft::hasUnsentFiles() const
{
    return std::any_of(m_files.begin(), m_files.end(), [](const File& file) { return file.written != file.mounted; });
}

bool Draft::hasUnsentFlags() const { return valuesOf(m_flags) != valuesOf(m_mountedFlags); }

QString Draft::flagsRefusal(lab::NodeKind kind) const
{
    for (const auto& flag : m_flags)
        if (!flag.refusal.isEmpty())
            return flag.refusal;
    const auto checked = lab::kindOf(kind).check(argumentsOf(m_flags));
    return checked ? QString() : withPlainSentence(QString::fromStdString(checked.error().toString()));
}

bool Draft::isAsGiven() const
{
    return valuesOf(m_flags) == valuesOf(m_givenFlags) && valuesOf(m_mountedFlags) == valuesOf(m_givenFlags) &&
        std::all_of(m_files.begin(), m_files.end(),
            [](const File& file) { return file.written == file.given && file.mounted == file.given; });
}

std::vector<lab::LabCommand> Draft::unsent(const std::string& node, bool withFlags) const
{
    std::vector<lab::LabCommand> commands;
    for (const auto& file : m_files)
        if (file.written != file.mounted)
            commands.push_back({.fault = "config.set",
                .node = node,
                .other = {},
                .file = file.path.toStdString(),
                .text = file.written.toStdString()});
    if (withFlags && hasUnsentFlags()) {
        auto values = valuesOf(m_flags);
        for (const auto& flag : m_mountedFlags)
            values.try_emplace(flag.name.toStdString()); // A flag without values is removed.
        commands.push_back({.fault = "args.set", .node = node, .other = {}, .flags = values});
    }
    return commands;
}

std::vector<lab::LabCommand> Draft::send(const std::string& node, bool withFlags)
{
    State before{.files = {}, .flags = m_mountedFlags};
    auto commands = unsent(node, withFlags);
    for (auto& file : m_files) {
        before.files[file.path] = file.mounted;
        file.mounted = file.written;
    }
    if (withFlags)
        m_mountedFlags = m_flags;
    if (!commands.empty() && !m_isUndoing) {
        m_before << before;
        if (m_before.size() > statesMax)
            m_before.removeFirst();
    }
    m_isUndoing = false;
    return commands;
}

void Draft::undo()
{
    if (m_before.isEmpty())
        return;
    const auto before = m_before.takeLast();
    for (auto& file : m_files)
        file.written = before.files.value(file.path, file.written);
    m_flags = before.flags;
    m_isUndoing = true;
}

void Draft::restore()
{
    for (auto& file : m_files)
        file.written = file.given;
    m_flags = m_givenFlags;
}

void Draft::drop()
{
    for (auto& file : m_files)
        file.written = file.mounted;
    m_flags = m_mountedFlags;
    m_before.clear();
    m_isUndoing = false;
}

} // namespace halab::app
