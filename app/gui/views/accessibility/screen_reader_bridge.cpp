#include "gui/views/accessibility/screen_reader_bridge.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QLocale>

#include <utility>

namespace halab::app {

namespace {

/// The bridge that receives Qt's accessibility updates. Global because Qt's update handler must be a plain function.
ScreenReaderBridge* activeBridge = nullptr;

/// Serializes `elements`. Positions are relative to the parent's top left corner, so that scrolling changes few
/// elements.
QJsonArray pageElementsToJson(const std::vector<PageElement>& elements, const QPoint& parentTopLeft)
{
    QJsonArray array;
    for (const auto& element : elements) {
        const auto bounds = element.bounds.translated(-parentTopLeft);
        QJsonObject object{{"id", element.id}, {"role", element.role}, {"name", element.name},
            {"place", QJsonArray{bounds.x(), bounds.y(), bounds.width(), bounds.height()}}};
        for (auto state = element.aria.begin(); state != element.aria.end(); ++state)
            object["aria-" + state.key()] = state.value();
        if (const auto& field = element.field)
            object["field"] = QJsonObject{{"text", field->text}, {"anchor", field->anchor}, {"caret", field->caret},
                {"hasLines", field->isMultiLine}, {"isReadOnly", field->isReadOnly}};
        if (!element.children.empty())
            object["children"] = pageElementsToJson(element.children, element.bounds.topLeft());
        array.append(object);
    }
    return array;
}

QString announcementText(const QAccessibleEvent& event)
{
#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
    if (event.type() == QAccessible::Announcement)
        return static_cast<const QAccessibleAnnouncementEvent&>(event).message();
#endif
    const auto* accessible = event.type() == QAccessible::Alert ? event.accessibleInterface() : nullptr;
    return accessible ? accessible->text(QAccessible::Name) : QString();
}

} // namespace

ScreenReaderBridge::ScreenReaderBridge()
    : m_previousHandler(QAccessible::installUpdateHandler(onAccessibleEvent))
{
    activeBridge = this;
    QCoreApplication::instance()->installEventFilter(this);
}

ScreenReaderBridge::~ScreenReaderBridge() { QAccessible::installUpdateHandler(m_previousHandler); }

void ScreenReaderBridge::onAccessibleEvent(QAccessibleEvent* event)
{
    auto& bridge = *activeBridge;
    bridge.m_isTreeStale = true;
    if (const auto text = announcementText(*event); !text.isEmpty())
        bridge.m_pendingAnnouncements << text;
    if (bridge.m_pendingAnnouncements.size() > pendingAnnouncementsMax)
        bridge.m_pendingAnnouncements.removeFirst();
}

bool ScreenReaderBridge::eventFilter(QObject* /*watched*/, QEvent* event)
{
    m_isTreeStale = m_isTreeStale || event->type() == QEvent::Paint || event->type() == QEvent::Move;
    return false;
}

QJsonObject ScreenReaderBridge::takeUpdates(bool forceRefresh)
{
    QJsonObject updates;
    if (!m_pendingAnnouncements.isEmpty())
        updates["said"] = QJsonArray::fromStringList(std::exchange(m_pendingAnnouncements, {}));
    if (!m_isTreeStale && !forceRefresh)
        return updates;
    auto tree = readPageTree();
    m_isTreeStale = false;
    if (tree == m_lastSentTree)
        return updates;
    m_lastSentTree = std::move(tree);
    updates["windows"] = pageElementsToJson(m_lastSentTree.windows, {});
    updates["focus"] = m_lastSentTree.focusedId;
    updates["language"] = QLocale().name().section(u'_', 0, 0);
    return updates;
}

} // namespace halab::app
