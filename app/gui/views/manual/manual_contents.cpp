#include "gui/views/manual/manual_contents.h"

#include "gui/views/manual/manual_view.h"

#include <QRegularExpression>
#include <QSignalBlocker>
#include <QTextDocument>

#include <functional>
#include <map>

namespace halab::app {

ManualContents::ManualContents(const QString& folder, QWidget* parent)
    : QListWidget(parent)
    , m_folder(folder)
{
    static const QRegularExpression link(QStringLiteral(R"(\[([^\]]+)\]\(([^)]+\.md)\))"));
    const QString section =
        readManualPage(m_folder, QStringLiteral("README.md")).section(QStringLiteral("\n## Manual\n"), 1);
    for (const auto& match : link.globalMatch(section))
        m_pages.append({.title = match.captured(1), .path = match.captured(2)});
    setAccessibleName(tr("Contents"));
    setWordWrap(true);
    setSpacing(2);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(this, &QListWidget::itemSelectionChanged, this, [this] {
        for (const auto* item : selectedItems())
            Q_EMIT pageChosen(item->data(Qt::UserRole).toString());
    });
    search({});
}

void ManualContents::search(const QString& text)
{
    std::multimap<qsizetype, const Page*, std::greater<>> pagesByMatchCount;
    for (Page& page : m_pages) {
        if (!text.isEmpty() && page.text.isEmpty()) {
            QTextDocument document;
            setManualMarkdown(document, readManualPage(m_folder, page.path));
            page.text = document.toPlainText();
        }
        if (const auto count = text.isEmpty() ? 0 : page.text.count(text, Qt::CaseInsensitive);
            count > 0 || text.isEmpty())
            pagesByMatchCount.emplace(count, &page);
    }
    const QSignalBlocker blocker(this);
    clear();
    for (const auto& [count, page] : pagesByMatchCount) {
        addItem(count == 0 ? page->title : QStringLiteral("%1 (%2)").arg(page->title).arg(count));
        item(this->count() - 1)->setData(Qt::UserRole, page->path);
    }
}

void ManualContents::markPage(const QString& path)
{
    const QSignalBlocker blocker(this);
    const auto matches = model()->match(model()->index(0, 0), Qt::UserRole, path, 1, Qt::MatchExactly);
    setCurrentIndex(matches.value(0));
}

} // namespace halab::app
