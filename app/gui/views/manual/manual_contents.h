#pragma once

// The table of contents beside the manual. During a search, it lists only the pages that have the text.

#include <QDir>
#include <QListWidget>

namespace halab::app {

class ManualContents : public QListWidget {
    Q_OBJECT

public:
    /// Lists the pages that the section "Manual" of the README in `folder` links.
    ManualContents(const QString& folder, QWidget* parent);

    /// Lists the pages that contain `text`, the one with the most matches first. An empty text lists all pages.
    void search(const QString& text);
    /// Marks the entry of the page with this path, if it is listed.
    void markPage(const QString& path);

Q_SIGNALS:
    void pageChosen(const QString& path);

private:
    struct Page {
        QString title, path;
        QString text = {}; ///< Without markup. It is read for the first search.
    };

    QDir m_folder;
    QList<Page> m_pages;
};

} // namespace halab::app
