#include "gui/teach/classroom/class_draft.h"

#include "gui/kit/widgets/user_file.h"

#include <QCborArray>
#include <QCoreApplication>
#include <QFile>
#include <QFileInfo>
#include <QLocale>
#include <QSettings>

#include <cstdint>
#include <utility>

namespace halab::app {

namespace {

struct ClassDraftText {
    Q_DECLARE_TR_FUNCTIONS(ClassDraft)
};

constexpr QLatin1String classRosterField{"roster"}, classAddressField{"address"}, classFoldersField{"labFolders"},
    classTalkField{"talk"};

/// Turns the backup of release 1.6 and earlier into a draft. That backup is a file beside the settings, which hold the
/// address and the lab folders. Leaves it alone while such a release hosts the class.
void migrateClassBackup()
{
    constexpr std::uint64_t bytesMax = 64ULL << 20U;
    QSettings settings;
    const auto path = QFileInfo(settings.fileName()).absolutePath() + QStringLiteral("/open-class.json");
    const auto json = readUserFile(path, bytesMax);
    QLockFile lock(path + QStringLiteral(".lock"));
    lock.setStaleLockTime(0);
    if (!json || !lock.tryLock(0))
        return;
    settings.beginGroup(QStringLiteral("teaching"));
    ClassContext context{.labFolders = settings.value(QStringLiteral("folders")).toStringList()};
    if (const auto ip = IpAddress::parse(settings.value(QStringLiteral("address")).toString().toStdString()))
        context.address = SocketAddress{*ip, std::uint16_t(settings.value(QStringLiteral("port")).toUInt())};
    if (DraftFile(DraftFile::Kind::Class).write(makeClassRecord(*json, context)) && QFile::remove(path))
        settings.remove(QString());
}

} // namespace

QCborMap makeClassRecord(const std::string& json, const ClassContext& context)
{
    return {{classRosterField, QByteArray::fromStdString(json)},
        {classAddressField, QString::fromStdString(context.address ? context.address->toString() : std::string())},
        {classFoldersField, QCborArray::fromStringList(context.labFolders)}, {classTalkField, context.talkPosition}};
}

std::optional<InterruptedClass> InterruptedClass::find()
{
    migrateClassBackup();
    for (auto& file : DraftFile::findAbandoned(DraftFile::Kind::Class)) {
        const auto record = file->record();
        auto parsed = classroom::parseSavedClass(record.value(classRosterField).toByteArray().toStdString());
        if (!parsed || (parsed->seats.empty() && parsed->polls.empty()))
            continue;
        ClassContext stored{.labFolders = record.value(classFoldersField).toVariant().toStringList(),
            .talkPosition = record.value(classTalkField).toMap()};
        if (const auto address = SocketAddress::parse(record.value(classAddressField).toString().toStdString()))
            stored.address = *address;
        return InterruptedClass{.saved = std::move(*parsed), .context = stored, .draft = std::move(file)};
    }
    return std::nullopt;
}

QString InterruptedClass::timeText() const
{
    return QLocale().toString(QDateTime::fromMSecsSinceEpoch(unixMilliseconds(saved.savedAt)), QLocale::ShortFormat);
}

QString InterruptedClass::countsText() const
{
    const auto votes = classroom::countVotes(saved.polls);
    return ClassDraftText::tr("Students: %1. Phones: %2. Votes: %3.")
        .arg(saved.seats.size())
        .arg(votes.phones.size())
        .arg(votes.total);
}

} // namespace halab::app
