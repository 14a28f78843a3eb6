#include "gui/learn/course/lab_list.h"

#include "common/own_labs.h"
#include "gui/kit/platform/abilities.h"
#include "gui/kit/platform/storage.h"
#include "gui/kit/widgets/shown_text.h"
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

QString sentLabsFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + QStringLiteral("/halab/class-labs");
}

/// Returns a string that changes whenever a file in the folder does. We poll, because a file watcher would miss network
/// drives and editors that replace files.
QString stampOfFolder(const QString& folder)
{
    constexpr int entriesMax = 500;
    QString stamp;
    QDirIterator entries(folder, QDir::AllEntries | QDir::NoDotAndDotDot, QDirIterator::Subdirectories);
    for (int i = 0; i < entriesMax && entries.hasNext(); ++i) {
        const auto file = entries.nextFileInfo();
        stamp += QStringLiteral("%1 %2 %3\n")
                     .arg(file.size())
                     .arg(file.metadataChangeTime().toMSecsSinceEpoch())
                     .arg(file.fileName());
    }
    return stamp;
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
    , m_course(findCourse(labsFolder))
{
    readFolders();
    publish();
    if (!can(Ability::Folders))
        return; // no other program can change the folders
    constexpr int lookEveryMs = 2000;
    auto* look = new QTimer(this);
    connect(look, &QTimer::timeout, this, &LabList::refresh);
    look->start(lookEveryMs);
}

std::optional<LabInfo> LabList::find(const QString& name) const
{
    auto found = std::ranges::find(m_labs, name, &LabInfo::id);
    if (found == m_labs.end())
        found = std::ranges::find(m_labs, name, [](const LabInfo& lab) { return QFileInfo(lab.folder).fileName(); });
    return found == m_labs.end() ? std::nullopt : std::optional(*found);
}

std::optional<LabInfo> LabList::inFolder(const QString& folder) const
{
    const auto real = QFileInfo(folder).canonicalFilePath();
    const auto found =
        std::ranges::find(m_labs, real, [](const LabInfo& lab) { return QFileInfo(lab.folder).canonicalFilePath(); });
    return real.isEmpty() || found == m_labs.end() ? std::nullopt : std::optional(*found);
}

int LabList::countBeside(const LabInfo& lab) const
{
    return int(std::ranges::count_if(
        m_labs, [&](const LabInfo& one) { return one.origin == lab.origin && one.isChallenge == lab.isChallenge; }));
}

Result<LabInfo> LabList::addOwn(const QString& name, const lab::LabBundle& lab)
{
    if (m_isChosen)
        return fail(ErrorKind::Unsupported, tr("this page shows only the exercises of its course").toStdString());
    const auto folder = ownLabsFolder() + u'/' + name;
    const auto machine = makeMachineHost();
    HALAB_TRY(lab.writeOver(machine->host().disk(), folder.toStdString()));
    return added(folder);
}

Result<LabInfo> LabList::addSent(const QString& name, const lab::LabBundle& lab)
{
    static const QRegularExpression form(QStringLiteral("\\A[a-z0-9][a-z0-9.-]{0,119}\\z"));
    if (!form.match(name).hasMatch())
        return fail(ErrorKind::InvalidInput, "this is not the name of a lab: " + name.toStdString());
    const auto folder = sentLabsFolder() + u'/' + name;
    const auto machine = makeMachineHost();
    auto& disk = machine->host().disk();
    HALAB_TRY(disk.removeAll(folder.toStdString()));
    const auto newestFirst = QDir(sentLabsFolder()).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Time);
    for (const auto& old : newestFirst.mid(sentMax - 1))
        HALAB_TRY(disk.removeAll(old.filePath().toStdString()));
    HALAB_TRY(lab.layOut(disk, folder.toStdString()));
    return added(folder);
}

Result<LabInfo> LabList::added(const QString& folder)
{
    syncStorage();
    m_read.remove(folder);
    refresh();
    if (auto lab = inFolder(folder))
        return *std::move(lab);
    return fail(ErrorKind::Limit, "the lab is in " + folder.toStdString() + ", but this list has no room for it");
}

Status LabList::remove(const LabInfo& lab)
{
    if (!m_read.contains(lab.folder))
        return fail(ErrorKind::NotFound, "there is no such lab: " + lab.folder.toStdString());
    const auto machine = makeMachineHost();
    auto removed = machine->host().disk().removeAll(lab.folder.toStdString());
    syncStorage();
    refresh();
    return removed;
}

QStringList LabList::showOnly(const QStringList& names, const QString& packedFolder, const QString& title)
{
    const auto packed = packedFolder.isEmpty() ? QStringList() : labFoldersIn(packedFolder);
    ChapterInfo chapter{.title = title.isEmpty() ? QObject::tr("All exercises") : title, .needs = {}, .labs = {}};
    QStringList missing;
    for (const auto& name : names) {
        auto lab = find(name);
        if (const auto folder = packedFolder + u'/' + name; packed.contains(folder)) {
            lab = readLab(folder);
            lab->id = QStringLiteral("packed.") + name;
            lab->origin = LabInfo::Origin::Course;
        }
        if (!lab || lab->origin != LabInfo::Origin::Course)
            missing << name;
        else if (std::ranges::count(chapter.labs, lab->id, &LabInfo::id) == 0)
            chapter.labs << *lab;
    }
    for (auto& lab : chapter.labs)
        lab.isChallenge = false; // an explicitly selected lab is not optional
    numberLabs(chapter.labs);
    m_course = {};
    if (!chapter.labs.isEmpty())
        m_course.chapters << chapter;
    m_isChosen = true;
    readFolders();
    publish();
    return missing;
}

void LabList::refresh()
{
    if (readFolders())
        publish();
}

/// Updates the cache from disk. Returns true if anything changed.
bool LabList::readFolders()
{
    QMap<QString, Read> read;
    bool isChanged = false;
    const auto take = [&](const QString& folder, const QString& id, LabInfo::Origin origin) {
        auto& one = read[folder] = m_read.value(folder);
        auto stamp = stampOfFolder(folder);
        if (one.lab.error.isEmpty() && one.lab.id == id && one.stamp == stamp)
            return; // broken labs are always reread: the error may be outside their folder
        const auto before = std::exchange(one, {.stamp = std::move(stamp), .lab = readLab(folder)});
        one.lab.id = id;
        one.lab.origin = origin;
        isChanged = isChanged || before.lab.id != id || before.stamp != one.stamp || before.lab.error != one.lab.error;
    };
    const auto own = m_isChosen ? QStringList() : ownLabFolders();
    for (const auto& folder : own.mid(0, labsInFolderMax))
        take(folder, ownLabId(folder), LabInfo::Origin::Own);
    for (const auto& folder : labFoldersIn(sentLabsFolder()).mid(0, sentMax))
        take(folder, sentId(QFileInfo(folder).fileName()), LabInfo::Origin::Class);
    QString trouble;
    if (own.size() > labsInFolderMax)
        trouble = tr("%1 has more than %2 labs. Only the first %2 are shown.")
                      .arg(shownLine(ownLabsFolder()), QString::number(labsInFolderMax));
    else if (isOwnLabsFolderLost())
        trouble = tr("The folder of your own labs is not there: %1").arg(shownLine(ownLabsFolder()));
    isChanged = isChanged || read.size() != m_read.size() || trouble != m_trouble;
    m_read = std::move(read);
    m_trouble = trouble;
    return isChanged;
}

void LabList::publish()
{
    m_shown = m_course;
    m_shown.trouble = m_trouble;
    for (const auto origin : {LabInfo::Origin::Own, LabInfo::Origin::Class}) {
        ChapterInfo chapter{.title = origin == LabInfo::Origin::Own ? tr("Your own labs") : tr("From your class"),
            .needs = {},
            .labs = {}};
        for (const auto& one : std::as_const(m_read))
            if (one.lab.origin == origin)
                chapter.labs << one.lab;
        numberLabs(chapter.labs);
        if (!chapter.labs.isEmpty())
            m_shown.chapters.prepend(chapter); // first, so that the long course doesn't hide them
    }
    m_labs = m_shown.labs();
    Q_EMIT changed();
}

} // namespace halab::app
