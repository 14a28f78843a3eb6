#include "gui/operate/cluster/own_files.h"

#include "base/edit/line_diff.h"
#include "base/unzip.h"
#include "base/utf8.h"
#include "common/output/export_folder.h"
#include "common/output/output_folder.h"
#include "convert/imported_cluster.h"
#include "convert/lab_folder.h"
#include "convert/selection.h"
#include "deploy/pair_discovery.h"
#include "deploy/paths.h"
#include "deploy/sources/other_tools.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/widgets/text/display_text.h"
#include "host/world.h"
#include "lint/linter.h"
#include "lint/tried_repairs.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <array>
#include <set>

namespace halab::app {

namespace {

/// The translation context for this file.
struct OwnFilesTr {
    Q_DECLARE_TR_FUNCTIONS(OwnFiles)
};

/// Returns the deepest folder that contains all of `paths`.
QString commonAncestorFolder(const QStringList& paths)
{
    QString common;
    for (const auto& path : paths) {
        const QFileInfo info(path);
        const auto folder = info.isDir() ? QDir(path).absolutePath() : info.absolutePath();
        if (common.isNull())
            common = folder;
        while (common != folder && !folder.startsWith(common.endsWith(u'/') ? common : common + u'/'))
            common = QFileInfo(common).path();
    }
    return common;
}

std::size_t byteOffsetOf(const std::string& text, const SourceLocation& location)
{
    std::size_t offset = 0;
    for (int line = 1; line < location.line && offset != std::string::npos; ++line) {
        offset = text.find('\n', offset);
        offset = offset == std::string::npos ? offset : offset + 1;
    }
    for (int column = 1; column < location.column && offset < text.size(); ++column)
        offset += decodeUtf8(std::string_view(text).substr(offset)).size;
    return std::min(offset, text.size());
}

} // namespace

Result<OwnFiles> OwnFiles::read(const QStringList& paths)
{
    const auto machine = makeMachineHost();
    const auto& disk = machine->host().disk();
    std::vector<std::string> absolutePaths;
    for (const auto& path : paths)
        absolutePaths.push_back(QFileInfo(path).absoluteFilePath().toStdString());
    QStringList scope = paths;
    if (!paths.isEmpty() && QFileInfo(paths.front()).isFile())
        scope << QString::fromStdString(deploy::findPairFolder(disk, absolutePaths.front()));
    const auto common = commonAncestorFolder(scope);
    const auto folder = common.toStdString();
    HALAB_TRY(recoverInterruptedWrite(folder));
    const bool isExport = paths.size() == 1 && holdsExport(absolutePaths.front());
    auto files = isExport ? openExportFolder(folder).transform(&ExportFolder::readFiles)
                          : deploy::collectFiles(disk, absolutePaths);
    HALAB_TRY(files);
    if (!isExport)
        deploy::addReferencedFiles(disk, folder, *files);

    OwnFiles out;
    out.m_folder = common;
    out.m_openedPaths = absolutePaths;
    out.m_title = QFileInfo(paths.value(0)).fileName();
    if (paths.size() > 1)
        out.m_title = OwnFilesTr::tr("%1 and %2 more").arg(out.m_title).arg(paths.size() - 1);
    for (auto& [name, text] : files->texts) {
        const auto relativePath = deploy::relativeToFolder(folder, name);
        out.m_texts.emplace(relativePath.empty() ? name : std::string(relativePath), std::move(text));
    }
    out.m_encoded = readEncodedOriginals(folder, out.m_texts);
    for (const auto& name : files->unread)
        out.m_unread.emplace(isExport ? name : deploy::relativeToFolder(folder, name));
    for (const auto& name : files->individualFiles)
        out.m_alone.emplace(deploy::relativeToFolder(folder, name));
    HALAB_TRY(out.analyze());
    const auto isMonitoringServer = [](const deploy::DeployedServer& server) {
        return server.kind != deploy::ServerKind::Other;
    };
    if (std::ranges::any_of(out.deployment().servers, isMonitoringServer))
        return out;
    if (!out.m_input.errors.empty())
        return std::unexpected(out.m_input.errors.front());
    for (const auto& [name, text] : out.m_texts) // invalid YAML yields no server, so report its parse error
        if (name.ends_with(".yml") || name.ends_with(".yaml"))
            if (auto loaded = yaml::load(text, name, yaml::Dialect::GoV2); !loaded)
                return std::unexpected(std::move(loaded).error());
    return fail(ErrorKind::InvalidInput, deploy::explainNoServers(out.m_input));
}

Result<OwnFiles> OwnFiles::fromLabFiles(std::map<std::string, std::string> files)
{
    OwnFiles out;
    out.m_isLab = true;
    out.m_texts = std::move(files);
    HALAB_TRY(out.analyze());
    return out;
}

Result<OwnFiles> OwnFiles::withTexts(const std::map<std::string, std::string>& changed) const
{
    OwnFiles out = *this;
    for (const auto& [name, text] : changed)
        out.m_texts[name] = text;
    if (!changed.empty())
        HALAB_TRY(out.analyze());
    return out;
}

OriginalFiles OwnFiles::originals() const
{
    OriginalFiles out{
        .folder = m_folder.toStdString(), .base = m_folder.toStdString(), .texts = m_texts, .encoded = m_encoded};
    for (auto& [name, bytes] : out.encoded) // an earlier patch may have changed the text
        bytes = edit::encodeLikeOriginal(out.texts[name], bytes).value_or(bytes);
    return out;
}

Result<convert::ClusterFiles> OwnFiles::cluster() const
{
    if (m_isLab)
        return convert::ClusterFiles{.files = m_texts, .notes = {}};
    const auto selected = convert::selectDeployment(m_input);
    HALAB_TRY(selected);
    auto out = convert::makeClusterFiles(selected->deployment, m_title.toStdString());
    if (out && !m_openedPaths.empty() && hasCapability(Capability::Folders)) {
        out->files[convert::importedFromFileName] = joined(m_openedPaths, "\n") + "\n";
        out->files[convert::importedChecksumsFileName] = convert::formatImportedChecksums(m_texts);
    }
    return out;
}

Status OwnFiles::analyzeLab()
{
    const std::string folder = "/cluster", prefix = folder + "/";
    const auto world = makeSimulatedWorld();
    auto& disk = world->addHost({.name = "reader", .publishedPorts = {}, .mountedFiles = {}}).disk();
    m_input = {};
    for (const auto& [path, text] : m_texts) {
        HALAB_TRY(disk.replace(prefix + path, text));
        m_input.files[prefix + path] = text; // the linter needs the text for suppression comments
    }
    auto deployment = convert::readLabFolder(disk, folder);
    HALAB_TRY(deployment);
    m_input.deployment = std::move(*deployment);
    m_findings = lint::keepTriedRepairs(m_input, lint::checkDeployment(m_input));
    const auto makeRelative = [&](SourceLocation& location) {
        if (location.file.starts_with(prefix))
            location.file.erase(0, prefix.size());
    };
    for (auto& finding : m_findings) {
        makeRelative(finding.location);
        if (finding.repair)
            makeRelative(finding.repair->location);
    }
    return {};
}

Status OwnFiles::analyze()
{
    if (m_isLab)
        return analyzeLab();
    m_input =
        deploy::readDeployment(deploy::InputFiles{.texts = m_texts, .unread = m_unread, .individualFiles = m_alone});
    m_findings = lint::keepTriedRepairs(m_input, lint::checkDeployment(m_input));
    convert::keepFindingsOfSelection(m_input, m_findings);
    return {};
}

Status OwnFiles::applyRepair(const lint::CheckFinding& finding)
{
    if (!finding.repair)
        return fail(ErrorKind::InvalidInput, "there is no certain repair for this");
    // Look up the finding again, because an earlier repair may have moved it to another line.
    const auto isSameFinding = [&](const lint::CheckFinding& candidate) {
        return candidate.rule == finding.rule && candidate.location.file == finding.location.file &&
            candidate.message == finding.message;
    };
    auto current = std::ranges::find_if(m_findings, [&](const lint::CheckFinding& candidate) {
        return isSameFinding(candidate) && candidate.location == finding.location;
    });
    if (current == m_findings.end())
        current = std::ranges::find_if(m_findings, isSameFinding);
    if (current == m_findings.end() || !current->repair)
        return fail(ErrorKind::InvalidInput, finding.location.file + " has no such mistake any more");
    const auto [location, before, after] = *current->repair;
    const auto file = m_texts.find(location.file);
    const auto offset = file == m_texts.end() ? 0 : byteOffsetOf(file->second, location);
    if (file == m_texts.end() || file->second.compare(offset, before.size(), before) != 0)
        return fail(ErrorKind::InvalidInput, location.file + " reads otherwise by now");
    file->second.replace(offset, before.size(), after);
    return analyze();
}

QString labFolderOf(const QString& path)
{
    const QFileInfo info(path);
    const auto lab = QStringLiteral("lab.yaml");
    if (info.isDir())
        return QFileInfo::exists(QDir(path).filePath(lab)) ? path : QString();
    return info.fileName() == lab && info.exists() ? info.absolutePath() : QString();
}

QString dropHintText(const QStringList& paths)
{
    static constexpr std::array extensions{"yml", "yaml", "sh", "service", "json", "env", "conf", "zip"};
    constexpr int entriesMax = 400;
    if (paths.isEmpty())
        return {};
    const auto hasSupportedExtension = [](const QFileInfo& file) {
        return std::ranges::any_of(
            extensions, [&](const char* extension) { return file.suffix().toLower() == QLatin1String(extension); });
    };
    for (const auto& path : paths) {
        const QFileInfo info(path);
        if (!labFolderOf(path).isEmpty())
            return OwnFilesTr::tr("Open the lab %1").arg(sanitizeLine(QFileInfo(labFolderOf(path)).fileName()));
        if (!info.exists() || (!info.isDir() && !hasSupportedExtension(info)))
            return {};
        if (!info.isDir())
            continue;
        const auto entries =
            QDir(path).entryInfoList(QDir::Files | QDir::Dirs | QDir::NoDotAndDotDot).mid(0, entriesMax);
        if (std::ranges::none_of(
                entries, [&](const QFileInfo& entry) { return entry.isDir() || hasSupportedExtension(entry); }))
            return {};
    }
    const auto name = sanitizeLine(QFileInfo(paths.front()).fileName());
    if (QFileInfo(paths.front()).isDir())
        return OwnFilesTr::tr("Open the folder %1").arg(name);
    if (paths.size() == 1 && hasZipExtension(name.toStdString()))
        return OwnFilesTr::tr("Open the files in %1").arg(name);
    return paths.size() == 1 ? OwnFilesTr::tr("Open %1 and the files that it refers to").arg(name)
                             : OwnFilesTr::tr("Open %1 and %2 more").arg(name).arg(paths.size() - 1);
}

QString serverCountsText(int prometheus, int alertmanagers)
{
    QStringList parts;
    if (prometheus > 0)
        parts << OwnFilesTr::tr("%1 Prometheus").arg(prometheus);
    if (alertmanagers > 0)
        parts << (alertmanagers == 1 ? OwnFilesTr::tr("1 Alertmanager")
                                     : OwnFilesTr::tr("%1 Alertmanagers").arg(alertmanagers));
    return parts.join(QStringLiteral(", "));
}

} // namespace halab::app
