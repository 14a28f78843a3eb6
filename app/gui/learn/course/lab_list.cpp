#include "gui/learn/course/lab_list.h"

#include "common/labs/user_labs.h"
#include "gui/kit/platform/capabilities.h"
#include "gui/kit/platform/storage.h"
#include "gui/kit/widgets/text/display_text.h"
#include "host/world.h"
#include "lab/loading/lab_bundle.h"

#include <QDir>
#include <QDirIterator>
#include <QFileInfo>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTimer>

#include <algorithm>
#include <utility>

namespace halab::app {

namespace {

QString classLabsFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + QStringLiteral("/halab/class-labs");
}

/// Returns a fingerprint for detecting changes in `folder`. It covers the name, size and change time of the first 500
/// entries, including those in subfolders. We poll, because a file watcher would miss network drives and editors that
/// replace files.
QString folderFingerprint(const QString& folder)
{
    constexpr int entriesMax = 500;
    QString fingerprint;
    QDirIterator entries(folder, QDir::AllEntries | QDir::NoDotAndDotDot, QDirIterator::Subdirectories);
    for (int i = 0; i < entriesMax && entries.hasNext(); ++i) {
        const auto file = entries.nextFileInfo();
        fingerprint += QStringLiteral("%1 %2 %3\n")
                           .arg(file.size())
                           .arg(file.metadataChangeTime().toMSecsSinceEpoch())
                           .arg(file.fileName());
    }
    return fingerprint;
}

void numberLabs(QList<LabInfo>& labs)
{
    int exercises = 0, challenges = 0;
    for (auto& lab : labs)
        lab.number = lab.isChallenge ? ++challenges : ++exercises;
}

} // namespace

LabList::LabList(const QString& labsFolder, QObject* parent)
    : QObject(parent)
    , m_baseCourse(readCourseInfo(labsFolder))
{
    scanFolders();
    rebuildAndNotify();
    if (!hasCapability(Capability::Folders))
        return; // no other program can change the folders
    constexpr int pollIntervalMs = 2000;
    auto* pollTimer = new QTimer(this);
    connect(pollTimer, &QTimer::timeout, this, &LabList::refresh);
    pollTimer->start(pollIntervalMs);
}

std::optional<LabInfo> LabList::find(const QString& name) const
{
    auto found = std::ranges::find(m_labs, name, &LabInfo::id);
    if (found == m_labs.end())
        found = std::ranges::find(m_labs, name, [](const LabInfo& lab) { return QFileInfo(lab.folder).fileName(); });
    return found == m_labs.end() ? std::nullopt : std::optional(*found);
}

std::optional<LabInfo> LabList::findByFolder(const QString& folder) const
{
    const auto canonicalPath = QFileInfo(folder).canonicalFilePath();
    const auto found = std::ranges::find(
        m_labs, canonicalPath, [](const LabInfo& lab) { return QFileInfo(lab.folder).canonicalFilePath(); });
    return canonicalPath.isEmpty() || found == m_labs.end() ? std::nullopt : std::optional(*found);
}

int LabList::countInCategory(const LabInfo& lab) const
{
    return int(std::ranges::count_if(m_labs, [&](const LabInfo& other) {
        return other.origin == lab.origin && other.isChallenge == lab.isChallenge && !other.isPrologue;
    }));
}

Result<LabInfo> LabList::addOwnLab(const QString& name, const lab::LabBundle& lab)
{
    if (m_isRestricted)
        return fail(ErrorKind::Unsupported, tr("this page shows only the exercises of its course").toStdString());
    const auto folder = userLabsFolder() + u'/' + name;
    const auto machine = makeMachineHost();
    HALAB_TRY(lab.extractOver(machine->host().disk(), folder.toStdString()));
    return loadAddedLab(folder);
}

Result<LabInfo> LabList::addClassLab(const QString& name, const lab::LabBundle& lab)
{
    static const QRegularExpression validName(QStringLiteral("\\A[a-z0-9][a-z0-9.-]{0,119}\\z"));
    if (!validName.match(name).hasMatch())
        return fail(ErrorKind::InvalidInput, "this is not the name of a lab: " + name.toStdString());
    const auto folder = classLabsFolder() + u'/' + name;
    const auto machine = makeMachineHost();
    auto& disk = machine->host().disk();
    HALAB_TRY(disk.removeAll(folder.toStdString()));
    const auto newestFirst = QDir(classLabsFolder()).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Time);
    for (const auto& old : newestFirst.mid(classLabsMax - 1))
        HALAB_TRY(disk.removeAll(old.filePath().toStdString()));
    HALAB_TRY(lab.extractTo(disk, folder.toStdString()));
    return loadAddedLab(folder);
}

Result<LabInfo> LabList::loadAddedLab(const QString& folder)
{
    syncStorage();
    m_cache.remove(folder);
    refresh();
    if (auto lab = findByFolder(folder))
        return *std::move(lab);
    return fail(ErrorKind::Limit, "the lab is in " + folder.toStdString() + ", but this list has no room for it");
}

Status LabList::remove(const LabInfo& lab)
{
    if (!m_cache.contains(lab.folder))
        return fail(ErrorKind::NotFound, "there is no such lab: " + lab.folder.toStdString());
    const auto machine = makeMachineHost();
    auto removed = machine->host().disk().removeAll(lab.folder.toStdString());
    syncStorage();
    refresh();
    return removed;
}

QStringList LabList::restrictTo(const QStringList& names, const QString& packedFolder, const QString& title)
{
    const auto packed = packedFolder.isEmpty() ? QStringList() : labFoldersIn(packedFolder);
    ChapterInfo chapter{
        .title = title.isEmpty() ? QObject::tr("All exercises") : title, .prerequisites = {}, .labs = {}};
    QStringList missing;
    for (const auto& name : names) {
        auto lab = find(name);
        if (const auto folder = packedFolder + u'/' + name; packed.contains(folder)) {
            lab = readLabInfo(folder);
            lab->id = QStringLiteral("packed.") + name;
            lab->origin = LabInfo::Origin::Course;
        }
        if (lab && lab->origin == LabInfo::Origin::Practice)
            lab->origin = LabInfo::Origin::Course;
        if (!lab || lab->origin != LabInfo::Origin::Course)
            missing << name;
        else if (!std::ranges::contains(chapter.labs, lab->id, &LabInfo::id))
            chapter.labs << *lab;
    }
    for (auto& lab : chapter.labs)
        lab.isChallenge = false; // an explicitly selected lab is not optional
    numberLabs(chapter.labs);
    m_baseCourse = {};
    if (!chapter.labs.isEmpty())
        m_baseCourse.chapters << chapter;
    m_isRestricted = true;
    scanFolders();
    rebuildAndNotify();
    return missing;
}

void LabList::refresh()
{
    if (scanFolders())
        rebuildAndNotify();
}

/// Updates the cache from disk. Returns true if anything changed.
bool LabList::scanFolders()
{
    QMap<QString, CachedLab> cache;
    bool isChanged = false;
    const auto scanLab = [&](const QString& folder, const QString& id, LabInfo::Origin origin) {
        auto& entry = cache[folder] = m_cache.value(folder);
        auto fingerprint = folderFingerprint(folder);
        if (entry.lab.error.isEmpty() && entry.lab.id == id && entry.fingerprint == fingerprint)
            return; // broken labs are always reread: the error may be outside their folder
        const auto previous = std::exchange(entry, {.fingerprint = std::move(fingerprint), .lab = readLabInfo(folder)});
        entry.lab.id = id;
        entry.lab.origin = origin;
        isChanged = isChanged || previous.lab.id != id || previous.fingerprint != entry.fingerprint ||
            previous.lab.error != entry.lab.error;
    };
    const auto ownFolders = m_isRestricted ? QStringList() : listUserLabs();
    for (const auto& folder : ownFolders.mid(0, labsInFolderMax))
        scanLab(folder, userLabId(folder), LabInfo::Origin::Own);
    for (const auto& folder : labFoldersIn(classLabsFolder()).mid(0, classLabsMax))
        scanLab(folder, classLabId(QFileInfo(folder).fileName()), LabInfo::Origin::Class);
    QString warning;
    if (ownFolders.size() > labsInFolderMax)
        warning = tr("%1 has more than %2 labs. Only the first %2 are shown.")
                      .arg(sanitizeLine(userLabsFolder()), QString::number(labsInFolderMax));
    else if (isUserLabsFolderMissing())
        warning = tr("The folder of your own labs is not there: %1").arg(sanitizeLine(userLabsFolder()));
    isChanged = isChanged || cache.size() != m_cache.size() || warning != m_ownLabsWarning;
    m_cache = std::move(cache);
    m_ownLabsWarning = warning;
    return isChanged;
}

void LabList::rebuildAndNotify()
{
    m_combinedCourse = m_baseCourse;
    m_combinedCourse.ownLabsWarning = m_ownLabsWarning;
    for (const auto origin : {LabInfo::Origin::Own, LabInfo::Origin::Class}) {
        ChapterInfo chapter{.title = origin == LabInfo::Origin::Own ? tr("Your own labs") : tr("From your class"),
            .prerequisites = {},
            .labs = {}};
        for (const auto& entry : std::as_const(m_cache))
            if (entry.lab.origin == origin)
                chapter.labs << entry.lab;
        numberLabs(chapter.labs);
        if (!chapter.labs.isEmpty())
            // listed first, so that these labs are not buried below the long course
            m_combinedCourse.chapters.prepend(chapter);
    }
    m_labs = m_combinedCourse.labs() + m_combinedCourse.practice;
    Q_EMIT changed();
}

} // namespace halab::app
