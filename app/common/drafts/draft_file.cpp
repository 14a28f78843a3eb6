#include "common/drafts/draft_file.h"

#include "base/i18n.h"
#include "host/world.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QStandardPaths>
#include <QUuid>

#include <utility>

namespace halab::app {

namespace {

constexpr QLatin1String draftVersionField{"halab_draft"};
constexpr int draftFormatVersion = 1;

QString draftsFolder()
{
    return QStandardPaths::writableLocation(QStandardPaths::GenericDataLocation) + QStringLiteral("/halab/drafts/");
}

QString draftSuffix(DraftFile::Kind kind)
{
    return kind == DraftFile::Kind::Cluster ? QStringLiteral(".draft") : QStringLiteral(".class-draft");
}

QString draftRecordField(DraftFile::Kind kind)
{
    return kind == DraftFile::Kind::Cluster ? QStringLiteral("cluster") : QStringLiteral("class");
}

} // namespace

DraftFile::DraftFile(Kind kind, const QString& path)
    : m_kind(kind)
    , m_path(path.isEmpty() ? draftsFolder() + QUuid::createUuid().toString(QUuid::Id128) + draftSuffix(kind) : path)
    , m_lock(m_path + QStringLiteral(".lock"))
{
    m_lock.setStaleLockTime(0); // the lock lasts as long as the process, without a timeout
}

std::vector<std::unique_ptr<DraftFile>> DraftFile::findAbandoned(Kind kind)
{
    std::vector<std::unique_ptr<DraftFile>> out;
    for (const auto& name : QDir(draftsFolder()).entryList({u'*' + draftSuffix(kind)}, QDir::Files, QDir::Time)) {
        auto draft = std::make_unique<DraftFile>(kind, draftsFolder() + name);
        if (!draft->lock())
            continue;
        draft->m_lock.unlock();
        draft->m_record = draft->read();
        if (!draft->m_record.isEmpty())
            out.push_back(std::move(draft));
    }
    return out;
}

Status DraftFile::claim()
{
    if (lock() && read() == m_record)
        return {};
    m_lock.unlock();
    return fail(ErrorKind::Unsupported, I18n::tr("Another window or terminal has taken over this draft."));
}

bool DraftFile::lock()
{
    if (m_lock.isLocked())
        return true;
    QDir().mkpath(draftsFolder());
    return m_lock.tryLock(0) || m_lock.error() != QLockFile::LockFailedError;
}

QCborMap DraftFile::read() const
{
    const auto bytes = makeMachineHost()->host().disk().read(m_path.toStdString()).value_or("");
    const auto content = QCborValue::fromCbor(QByteArray::fromStdString(bytes)).toMap();
    const bool isKnown = content.value(draftVersionField).toInteger() == draftFormatVersion;
    return isKnown ? content.value(draftRecordField(m_kind)).toMap() : QCborMap();
}

QDateTime DraftFile::writtenAt() const { return QFileInfo(m_path).lastModified(); }

Status DraftFile::write(const QCborMap& record)
{
    if (record == m_record)
        return {};
    lock();
    const QCborMap content{{draftVersionField, draftFormatVersion}, {draftRecordField(m_kind), record}};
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
