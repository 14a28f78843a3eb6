#include "gui/operate/cluster/own_files.h"

#include "analysis/lab_folder.h"
#include "base/unzip.h"
#include "base/utf8.h"
#include "check/linter.h"
#include "deploy/paths.h"
#include "deploy/sources/other_tools.h"
#include "deploy/sources/variants.h"
#include "gui/kit/widgets/shown_text.h"
#include "host/world.h"

#include <QCoreApplication>
#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <array>
#include <set>

namespace halab::app {

namespace own_files {

/// The translation context for this file.
struct FilesText {
    Q_DECLARE_TR_FUNCTIONS(OwnFiles)
};

/// Returns the deepest folder that contains all of `paths`.
QString commonFolder(const QStringList& paths)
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

std::size_t startOf(const std::string& text, const deploy::Place& place)
{
    std::size_t at = 0;
    for (int line = 1; line < place.line && at != std::string::npos; ++line) {
        at = text.find('\n', at);
        at = at == std::string::npos ? at : at + 1;
    }
    for (int column = 1; column < place.column && at < text.size(); ++column)
        at += decodeUtf8(std::string_view(text).substr(at)).size;
    return std::min(at, text.size());
}

} // namespace own_files

Result<OwnFiles> OwnFiles::read(const QStringList& paths)
{
    const auto machine = makeMachineHost();
    const auto& disk = machine->host().disk();
    const auto common = own_files::commonFolder(paths);
    const auto folder = common.toStdString();
    std::vector<std::string> wanted;
    for (const auto& path : paths)
        wanted.push_back(QFileInfo(path).absoluteFilePath().toStdString());
    auto files = deploy::collectFiles(disk, wanted);
    HALAB_TRY(files);

    deploy::addNamedFiles(disk, folder, *files);

    OwnFiles out;
    out.m_folder = common;
    out.m_title = QFileInfo(paths.value(0)).fileName();
    if (paths.size() > 1)
        out.m_title = own_files::FilesText::tr("%1 and %2 more").arg(out.m_title).arg(paths.size() - 1);
    for (auto& [name, text] : files->texts) {
        const auto shorter = deploy::below(folder, name);
        out.m_texts.emplace(shorter.empty() ? name : std::string(shorter), std::move(text));
    }
    for (const auto& name : files->unread)
        out.m_unread.emplace(deploy::below(folder, name));
    for (const auto& name : files->alone)
        out.m_alone.emplace(deploy::below(folder, name));
    HALAB_TRY(out.look());
    const auto isOurs = [](const deploy::Server& one) { return one.kind != deploy::Kind::Other; };
    if (std::ranges::any_of(out.deployment().servers, isOurs))
        return out;
    if (!out.m_reading.errors.empty())
        return tl::unexpected(out.m_reading.errors.front());
    for (const auto& [name, text] : out.m_texts) // invalid YAML yields no server, so report its parse error
        if (name.ends_with(".yml") || name.ends_with(".yaml"))
            if (auto loaded = yaml::load(text, name, yaml::Dialect::GoV2); !loaded)
                return tl::unexpected(std::move(loaded).error());
    return fail(ErrorKind::InvalidInput, deploy::whyNothingIsThere(out.m_reading));
}

Result<OwnFiles> OwnFiles::ofLab(std::map<std::string, std::string> files)
{
    OwnFiles out;
    out.m_isLab = true;
    out.m_texts = std::move(files);
    HALAB_TRY(out.look());
    return out;
}

Result<deploy::ClusterFiles> OwnFiles::cluster() const
{
    if (m_isLab)
        return deploy::ClusterFiles{.files = m_texts, .notes = {}};
    const auto one = deploy::oneDeploymentOf(m_reading);
    HALAB_TRY(one);
    return deploy::clusterOf(*one, m_title.toStdString());
}

Status OwnFiles::lookAtLab()
{
    const std::string folder = "/cluster", inside = folder + "/";
    const auto world = makeSimulatedWorld();
    auto& disk = world->addHost({.name = "reader", .publishedPorts = {}, .mountedFiles = {}}).disk();
    m_reading = {};
    for (const auto& [path, text] : m_texts) {
        HALAB_TRY(disk.replace(inside + path, text));
        m_reading.files[inside + path] = text; // the linter needs the text for suppression comments
    }
    auto deployment = deploy::readLabFolder(disk, folder);
    HALAB_TRY(deployment);
    m_reading.deployment = std::move(*deployment);
    m_findings = deploy::lint::check(m_reading);
    const auto shorten = [&](deploy::Place& place) {
        if (place.file.starts_with(inside))
            place.file.erase(0, inside.size());
    };
    for (auto& finding : m_findings) {
        shorten(finding.place);
        if (finding.repair)
            shorten(finding.repair->place);
    }
    return {};
}

Status OwnFiles::look()
{
    if (m_isLab)
        return lookAtLab();
    m_reading = deploy::readDeployment(deploy::Files{.texts = m_texts, .unread = m_unread, .alone = m_alone});
    m_findings = deploy::lint::check(m_reading);
    return {};
}

Status OwnFiles::mend(const deploy::lint::Finding& finding)
{
    if (!finding.repair)
        return fail(ErrorKind::InvalidInput, "there is no certain repair for this");
    // An earlier repair may have moved it to another line.
    const auto isIt = [&](const deploy::lint::Finding& one) {
        return one.rule == finding.rule && one.place.file == finding.place.file && one.message == finding.message;
    };
    auto now = std::ranges::find_if(
        m_findings, [&](const deploy::lint::Finding& one) { return isIt(one) && one.place == finding.place; });
    if (now == m_findings.end())
        now = std::ranges::find_if(m_findings, isIt);
    if (now == m_findings.end() || !now->repair)
        return fail(ErrorKind::InvalidInput, finding.place.file + " has no such mistake any more");
    const auto [place, before, after] = *now->repair;
    const auto file = m_texts.find(place.file);
    const auto at = file == m_texts.end() ? 0 : own_files::startOf(file->second, place);
    if (file == m_texts.end() || file->second.compare(at, before.size(), before) != 0)
        return fail(ErrorKind::InvalidInput, place.file + " reads otherwise by now");
    file->second.replace(at, before.size(), after);
    return look();
}

QString labFolderOf(const QString& path)
{
    const QFileInfo info(path);
    const auto lab = QStringLiteral("lab.yaml");
    if (info.isDir())
        return QFileInfo::exists(QDir(path).filePath(lab)) ? path : QString();
    return info.fileName() == lab && info.exists() ? info.absolutePath() : QString();
}

QString openableText(const QStringList& paths)
{
    static constexpr std::array endings{"yml", "yaml", "sh", "service", "json", "env", "conf", "zip"};
    constexpr int lookedAtMax = 400;
    if (paths.isEmpty())
        return {};
    const auto mayTell = [](const QFileInfo& file) {
        return std::ranges::any_of(
            endings, [&](const char* one) { return file.suffix().toLower() == QLatin1String(one); });
    };
    for (const auto& path : paths) {
        const QFileInfo info(path);
        if (!labFolderOf(path).isEmpty())
            return own_files::FilesText::tr("Open the lab %1").arg(shownLine(QFileInfo(labFolderOf(path)).fileName()));
        if (!info.exists() || (!info.isDir() && !mayTell(info)))
            return {};
        if (!info.isDir())
            continue;
        const auto inside =
            QDir(path).entryInfoList(QDir::Files | QDir::Dirs | QDir::NoDotAndDotDot).mid(0, lookedAtMax);
        if (std::ranges::none_of(inside, [&](const QFileInfo& one) { return one.isDir() || mayTell(one); }))
            return {};
    }
    const auto name = shownLine(QFileInfo(paths.front()).fileName());
    if (QFileInfo(paths.front()).isDir())
        return own_files::FilesText::tr("Open the folder %1").arg(name);
    if (paths.size() == 1 && isNamedLikeAZip(name.toStdString()))
        return own_files::FilesText::tr("Open the files in %1").arg(name);
    return paths.size() == 1 ? own_files::FilesText::tr("Open %1 and the files that it refers to").arg(name)
                             : own_files::FilesText::tr("Open %1 and %2 more").arg(name).arg(paths.size() - 1);
}

QString countedText(int prometheus, int alertmanagers)
{
    QStringList parts;
    if (prometheus > 0)
        parts << own_files::FilesText::tr("%1 Prometheus").arg(prometheus);
    if (alertmanagers > 0)
        parts << (alertmanagers == 1 ? own_files::FilesText::tr("1 Alertmanager")
                                     : own_files::FilesText::tr("%1 Alertmanagers").arg(alertmanagers));
    return parts.join(QStringLiteral(", "));
}

} // namespace halab::app
