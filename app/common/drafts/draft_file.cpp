#include "gui/shell/clusters/draft_file.h"

#include "gui/kit/widgets/user_file.h"
#include "host/world.h"

#include <QDir>
#include <QStandardPaths>
#include <QUuid>

namespace halab::app {

namespace {

constexpr QLatin1String draftVersionField{"halab_draft"}, draftClusterField{"cluster"};
constexpr int draftFormatVersion = 1;

QString draftsFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + QStringLiteral("/halab/drafts/");
}

} // namespace

DraftFile::DraftFile()
    : DraftFile(draftsFolder() + QUuid::createUuid().toString(QUuid::Id128) + QStringLiteral(".draft"))
{
}

DraftFile::DraftFile(const QString& path)
    : m_path(path)
    , m_lock(path + QStringLiteral(".lock"))
{
    QDir().mkpath(draftsFolder());
    m_lock.setStaleLockTime(0); // the lock lasts as long as the process, without a timeout
    m_lock.tryLock(0);
}

std::vector<std::unique_ptr<DraftFile>> DraftFile::takeAbandoned()
{
    constexpr qsizetype draftsMax = 20; // older ones are offered once these are gone
    constexpr std::uint64_t draftBytesMax = 64ULL << 20U;
    std::vector<std::unique_ptr<DraftFile>> out;
    const auto names = QDir(draftsFolder()).entryList({QStringLiteral("*.draft")}, QDir::Files, QDir::Time);
    for (const auto& name : names.mid(0, draftsMax)) {
        auto draft = std::make_unique<DraftFile>(draftsFolder() + name);
        if (!draft->m_lock.isLocked())
            continue;
        const auto bytes = readUserBytes(draft->m_path, draftBytesMax).value_or("");
        const auto content = QCborValue::fromCbor(QByteArray::fromStdString(bytes)).toMap();
        draft->m_record = content.value(draftClusterField).toMap();
        if (content.value(draftVersionField).toInteger() == draftFormatVersion)
            out.push_back(std::move(draft));
    }
    return out;
}

QDateTime DraftFile::writtenAt() const { return QFileInfo(m_path).lastModified(); }

Status DraftFile::write(const QCborMap& record)
{
    if (record == m_record)
        return {};
    const QCborMap content{{draftVersionField, draftFormatVersion}, {draftClusterField, record}};
    const auto bytes = content.toCborValue().toCbor().toStdString();
    // Not synced, because the window would wait for the disk while the user types.
    HALAB_TRY(
        makeMachineHost()->host().disk().apply({.files = {{m_path.toStdString(), {bytes, 0600}}}, .syncs = false}));
    m_record = record;
    return {};
}

void DraftFile::remove()
{
    QFile::remove(m_path);
    m_record = {};
}

} // namespace halab::app
