#include "gui/views/accessibility/page_news.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QLocale>

#include <utility>

namespace halab::app {

namespace page_news_detail {

PageNews* listener = nullptr; ///< Global because Qt's update handler must be a plain function.

/// Serializes `elements`. Positions are relative to the parent's top left corner, so that scrolling changes few
/// elements.
QJsonArray toJson(const std::vector<PageElement>& elements, const QPoint& corner)
{
    QJsonArray all;
    for (const auto& element : elements) {
        const auto place = element.place.translated(-corner);
        QJsonObject one{{"id", element.id}, {"role", element.role}, {"name", element.name},
            {"place", QJsonArray{place.x(), place.y(), place.width(), place.height()}}};
        for (auto state = element.aria.begin(); state != element.aria.end(); ++state)
            one["aria-" + state.key()] = state.value();
        if (const auto& field = element.field)
            one["field"] = QJsonObject{{"text", field->text}, {"anchor", field->anchor}, {"caret", field->caret},
                {"hasLines", field->hasLines}, {"isReadOnly", field->isReadOnly}};
        if (!element.children.empty())
            one["children"] = toJson(element.children, element.place.topLeft());
        all.append(one);
    }
    return all;
}

QString announcementIn(const QAccessibleEvent& event)
{
#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
    if (event.type() == QAccessible::Announcement)
        return static_cast<const QAccessibleAnnouncementEvent&>(event).message();
#endif
    const auto* thing = event.type() == QAccessible::Alert ? event.accessibleInterface() : nullptr;
    return thing ? thing->text(QAccessible::Name) : QString();
}

} // namespace page_news_detail

PageNews::PageNews()
    : m_before(QAccessible::installUpdateHandler(hear))
{
    page_news_detail::listener = this;
    QCoreApplication::instance()->installEventFilter(this);
}

PageNews::~PageNews() { QAccessible::installUpdateHandler(m_before); }

void PageNews::hear(QAccessibleEvent* event)
{
    auto& news = *page_news_detail::listener;
    news.m_isStale = true;
    if (const auto text = page_news_detail::announcementIn(*event); !text.isEmpty())
        news.m_said << text;
    if (news.m_said.size() > sentencesMax)
        news.m_said.removeFirst();
}

bool PageNews::eventFilter(QObject* /*watched*/, QEvent* event)
{
    m_isStale = m_isStale || event->type() == QEvent::Paint || event->type() == QEvent::Move;
    return false;
}

QJsonObject PageNews::take(bool isUrgent)
{
    QJsonObject news;
    if (!m_said.isEmpty())
        news["said"] = QJsonArray::fromStringList(std::exchange(m_said, {}));
    if (!m_isStale && !isUrgent)
        return news;
    auto tree = readPageTree();
    m_isStale = false;
    if (tree == m_tree)
        return news;
    m_tree = std::move(tree);
    news["windows"] = page_news_detail::toJson(m_tree.windows, {});
    news["focus"] = m_tree.focus;
    news["language"] = QLocale().name().section(u'_', 0, 0);
    return news;
}

} // namespace halab::app
