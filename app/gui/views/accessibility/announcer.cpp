#include "gui/views/accessibility/announcer.h"

#include <QAccessible>
#include <QAccessibleWidget>
#include <QSettings>

#include <algorithm>

namespace halab::app {

namespace {

constexpr char tellingKey[] = "ease/telling";
constexpr int breathMs = 250;

/// Exposes an Announcer with the alert role, which screen readers speak without moving the focus.
QAccessibleInterface* makeAlert(const QString&, QObject* object)
{
    auto* announcer = qobject_cast<Announcer*>(object);
    return announcer ? new QAccessibleWidget(announcer, QAccessible::AlertMessage) : nullptr;
}

} // namespace

Announcer::Announcer(QWidget* parent)
    : QWidget(parent)
    , m_teller(Verbosity(std::clamp(QSettings().value(QLatin1String(tellingKey), int(Verbosity::MainEvents)).toInt(),
          int(Verbosity::Steps), int(Verbosity::Everything))))
{
    static const bool isInstalled = (QAccessible::installFactory(makeAlert), true);
    Q_UNUSED(isInstalled);
    setObjectName(QStringLiteral("announcer"));
    setFocusPolicy(Qt::NoFocus);
    setAttribute(Qt::WA_TransparentForMouseEvents);
    setFixedSize(1, 1); // screen readers ignore hidden widgets
    m_breath.setSingleShot(true);
    m_breath.setInterval(breathMs);
    connect(&m_breath, &QTimer::timeout, this, &Announcer::speak);
}

void Announcer::setVerbosity(Verbosity verbosity)
{
    m_teller.setVerbosity(verbosity);
    QSettings().setValue(QLatin1String(tellingKey), int(verbosity));
}

void Announcer::showSnapshot(const lab::SnapshotPtr& snapshot)
{
    const auto news = m_teller.newsOf(*snapshot);
    m_ofGuide << news;
    queue(news);
}

void Announcer::add(const lab::EventBatch& events) { queue(m_teller.newsOf(*events)); }

void Announcer::say(const QString& sentence) { queue({sentence}); }

void Announcer::clear()
{
    m_teller.clear();
    m_waiting.clear();
    m_ofGuide.clear();
    m_breath.stop();
    setAccessibleName({});
}

void Announcer::queue(const QStringList& sentences)
{
    if (sentences.isEmpty())
        return;
    m_waiting << sentences;
    if (!m_breath.isActive())
        m_breath.start();
}

void Announcer::speak()
{
    m_waiting.removeDuplicates();
    const int left = int(m_waiting.size()) - sentencesMax;
    m_ofGuide.removeDuplicates();
    const auto kept = m_ofGuide.last(std::min<qsizetype>(m_ofGuide.size(), sentencesMax));
    auto room = sentencesMax - kept.size();
    QStringList now;
    for (const auto& sentence : std::as_const(m_waiting))
        if (kept.contains(sentence) || room-- > 0)
            now << sentence;
    if (left > 0)
        now << tr("And %n more.", nullptr, left);
    m_waiting.clear();
    m_ofGuide.clear();
    for (auto& sentence : now)
        if (!sentence.isEmpty() && !QStringLiteral(".!?:…").contains(sentence.back()))
            sentence += u'.';
    const auto text = now.join(u' ');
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
    Q_EMIT said(text);
}

} // namespace halab::app
