#include "gui/views/accessibility/announcer.h"

#include <QAccessible>
#include <QAccessibleWidget>
#include <QSettings>

#include <algorithm>

namespace halab::app {

namespace {

constexpr char verbositySettingsKey[] = "ease/telling";
constexpr int batchDelayMs = 250;

/// Exposes an Announcer with the alert role, which screen readers speak without moving the focus.
QAccessibleInterface* createAnnouncerInterface(const QString&, QObject* object)
{
    auto* announcer = qobject_cast<Announcer*>(object);
    return announcer ? new QAccessibleWidget(announcer, QAccessible::AlertMessage) : nullptr;
}

} // namespace

Announcer::Announcer(QWidget* parent)
    : QWidget(parent)
    , m_builder(AnnouncementVerbosity(std::clamp(
          QSettings().value(QLatin1String(verbositySettingsKey), int(AnnouncementVerbosity::MainEvents)).toInt(),
          int(AnnouncementVerbosity::Steps), int(AnnouncementVerbosity::Everything))))
{
    QAccessible::installFactory(createAnnouncerInterface);
    setObjectName(QStringLiteral("announcer"));
    setFocusPolicy(Qt::NoFocus);
    setAttribute(Qt::WA_TransparentForMouseEvents);
    setFixedSize(1, 1); // screen readers ignore hidden widgets
    m_batchTimer.setSingleShot(true);
    m_batchTimer.setInterval(batchDelayMs);
    connect(&m_batchTimer, &QTimer::timeout, this, &Announcer::flushPending);
}

void Announcer::setVerbosity(AnnouncementVerbosity verbosity)
{
    m_builder.setVerbosity(verbosity);
    QSettings().setValue(QLatin1String(verbositySettingsKey), int(verbosity));
}

void Announcer::showSnapshot(const lab::SnapshotPtr& snapshot)
{
    const auto sentences = m_builder.announcementsFor(*snapshot);
    m_guideSentences << sentences;
    enqueue(sentences);
}

void Announcer::addEvents(const lab::EventBatch& events) { enqueue(m_builder.announcementsFor(*events)); }

void Announcer::announce(const QString& sentence) { enqueue({sentence}); }

void Announcer::clear()
{
    m_builder.clear();
    m_pendingSentences.clear();
    m_guideSentences.clear();
    m_batchTimer.stop();
    setAccessibleName({});
}

void Announcer::enqueue(const QStringList& sentences)
{
    if (sentences.isEmpty())
        return;
    m_pendingSentences << sentences;
    if (!m_batchTimer.isActive())
        m_batchTimer.start();
}

void Announcer::flushPending()
{
    m_pendingSentences.removeDuplicates();
    const int omittedCount = int(m_pendingSentences.size()) - sentencesMax;
    m_guideSentences.removeDuplicates();
    const auto prioritized = m_guideSentences.last(std::min<qsizetype>(m_guideSentences.size(), sentencesMax));
    auto freeSlots = sentencesMax - prioritized.size();
    QStringList selected;
    for (const auto& sentence : std::as_const(m_pendingSentences))
        if (prioritized.contains(sentence) || freeSlots-- > 0)
            selected << sentence;
    if (omittedCount > 0)
        selected << tr("And %n more.", nullptr, omittedCount);
    m_pendingSentences.clear();
    m_guideSentences.clear();
    for (auto& sentence : selected)
        if (!sentence.isEmpty() && !QStringLiteral(".!?:…").contains(sentence.back()))
            sentence += u'.';
    const auto text = selected.join(u' ');
    setAccessibleName(text); // also emits a name change event
#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
    QAccessibleAnnouncementEvent event(this, text);
    QAccessible::updateAccessibility(&event);
#else
    for (const auto kind : {QAccessible::ObjectShow, QAccessible::Alert}) {
        QAccessibleEvent event(this, kind);
        QAccessible::updateAccessibility(&event);
    }
#endif
    Q_EMIT announced(text);
}

} // namespace halab::app
