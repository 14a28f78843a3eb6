#include "gui/operate/cluster/missing_files.h"

#include "base/text.h"
#include "deploy/paths.h"

#include <QRegularExpression>

#include <algorithm>

namespace halab::app {

namespace missing_files {

/// Returns the first configuration file name in `text`, or an empty string.
QString fileIn(const QString& text)
{
    static const QRegularExpression file(QStringLiteral("(?:\\./)?([\\w./-]{1,200}\\.(?:ya?ml|json|tmpl|rules))\\b"),
        QRegularExpression::UseUnicodePropertiesOption);
    return file.match(text).captured(1);
}

QString lastPartOf(std::string_view path) { return QString::fromStdString(std::string(halab::fileNameOf(path))); }

/// Returns the name of a mounted file as written in the user's source line, or else its name on the server. Returns an
/// empty string for a folder.
QString nameOf(const deploy::Reading& reading, const deploy::File& file)
{
    constexpr qsizetype lineMax = 1000;
    auto inServer = fileIn(lastPartOf(file.path));
    const auto text = reading.files.find(file.mount.file);
    if (inServer.isEmpty() || text == reading.files.end() || file.mount.line < 1)
        return inServer;
    const auto line = QString::fromStdString(text->second).section(u'\n', file.mount.line - 1, file.mount.line - 1);
    const auto written = fileIn(line.left(lineMax).mid(file.mount.column - 1));
    return written.isEmpty() ? inServer : written;
}

QStringList of(const deploy::Reading& reading, const deploy::Server& server)
{
    QStringList out;
    for (const auto& file : server.files)
        if (!file.document.known)
            out << nameOf(reading, file);
    const auto addUnlessMounted = [&](const deploy::Text& path) {
        const auto name = lastPartOf(path.value);
        const auto isIt = [&](const deploy::File& file) { return lastPartOf(file.path) == name; };
        if (path.known && !name.contains(u'*') && std::ranges::none_of(server.files, isIt))
            out << name;
    };
    const auto* given = server.flag("config.file");
    const auto mayHoldIt = [&](const deploy::File& mounted) {
        return !mounted.document.known && !deploy::below(deploy::tidyPath(mounted.path), given->value).empty();
    };
    if (given != nullptr && !server.prometheus && !server.alertmanager &&
        (server.image.empty() || std::ranges::any_of(server.files, mayHoldIt))) // otherwise the image supplies the file
        addUnlessMounted(*given);
    if (server.prometheus && !server.prometheus->areRulesKnown)
        std::ranges::for_each(server.prometheus->ruleFiles, addUnlessMounted);
    return out;
}

} // namespace missing_files

QStringList missingFiles(const deploy::Reading& reading)
{
    QStringList out;
    for (const auto& server : reading.deployment.servers)
        if (server.kind != deploy::Kind::Other && !server.isOperated && reading.alone.contains(server.place.file))
            out << missing_files::of(reading, server);
    out.removeAll(QString());
    out.removeDuplicates();
    out.sort();
    return out;
}

} // namespace halab::app
