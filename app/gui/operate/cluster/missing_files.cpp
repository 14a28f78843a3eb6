#include "gui/operate/cluster/missing_files.h"

#include "base/text.h"
#include "deploy/paths.h"

#include <QRegularExpression>

#include <algorithm>

namespace halab::app {

namespace {

/// Returns the first configuration file name in `text`, or an empty string.
QString firstConfigFileName(const QString& text)
{
    static const QRegularExpression file(QStringLiteral("(?:\\./)?([\\w./-]{1,200}\\.(?:ya?ml|json|tmpl|rules))\\b"),
        QRegularExpression::UseUnicodePropertiesOption);
    return file.match(text).captured(1);
}

QString pathFileName(std::string_view path) { return QString::fromStdString(std::string(halab::fileNameOf(path))); }

/// Returns the file name to show the user when a mounted file is missing. Prefers the name written in the user's mount
/// line, and falls back to the file's name on the server.
/// Only .yml, .yaml, .json, .tmpl and .rules files are reported. If the path on the server names anything else, such as
/// a folder, returns an empty string.
QString mountedFileName(const deploy::DeploymentInput& input, const deploy::ServerFile& file)
{
    constexpr qsizetype lineMax = 1000;
    auto nameOnServer = firstConfigFileName(pathFileName(file.path));
    const auto text = input.files.find(file.mountLocation.file);
    if (nameOnServer.isEmpty() || text == input.files.end() || file.mountLocation.line < 1)
        return nameOnServer;
    const auto line =
        QString::fromStdString(text->second).section(u'\n', file.mountLocation.line - 1, file.mountLocation.line - 1);
    const auto written = firstConfigFileName(line.left(lineMax).mid(file.mountLocation.column - 1));
    return written.isEmpty() ? nameOnServer : written;
}

QStringList missingFilesOfServer(const deploy::DeploymentInput& input, const deploy::DeployedServer& server)
{
    QStringList out;
    for (const auto& file : server.files)
        if (!file.document.known)
            out << mountedFileName(input, file);
    const auto addUnlessMounted = [&](const deploy::SourceValue& path) {
        const auto name = pathFileName(path.value);
        const auto hasSameName = [&](const deploy::ServerFile& file) { return pathFileName(file.path) == name; };
        if (path.known && !name.contains(u'*') && std::ranges::none_of(server.files, hasSameName))
            out << name;
    };
    const auto* configFlag = server.flag("config.file");
    const auto mayContainConfig = [&](const deploy::ServerFile& mounted) {
        return !mounted.document.known &&
            !deploy::relativeToFolder(deploy::normalizePath(mounted.path), configFlag->value).empty();
    };
    if (configFlag != nullptr && !server.prometheus && !server.alertmanager &&
        // Unless a missing mount may contain the file, assume that the container image supplies it.
        (server.image.empty() || std::ranges::any_of(server.files, mayContainConfig)))
        addUnlessMounted(*configFlag);
    if (server.prometheus && !server.prometheus->areRulesKnown)
        std::ranges::for_each(server.prometheus->ruleFiles, addUnlessMounted);
    return out;
}

} // namespace

QStringList missingFiles(const deploy::DeploymentInput& input)
{
    QStringList out;
    for (const auto& server : input.deployment.servers)
        if (server.kind != deploy::ServerKind::Other && !server.isOperatorManaged &&
            input.individualFiles.contains(server.location.file))
            out << missingFilesOfServer(input, server);
    out.removeAll(QString());
    out.removeDuplicates();
    out.sort();
    return out;
}

} // namespace halab::app
