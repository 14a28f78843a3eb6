#pragma once

// Shows the Markdown pages of the installed manual, and follows the links between them. The manual's window uses it.

#include <QDir>
#include <QList>
#include <QTextBrowser>

namespace halab::app {

/// Returns the text of a file of the manual, or an empty string if it cannot be read.
QString readManualPage(const QDir& folder, const QString& path);
void setManualMarkdown(QTextDocument& document, QString markdown);

class ManualView : public QTextBrowser {
    Q_OBJECT

public:
    /// `folder` has the layout of the source tree: README.md and docs/. The view reads no file outside it.
    explicit ManualView(const QString& folder, QWidget* parent = nullptr);

    /// Shows the page with this path in the manual's folder, from the heading with this anchor.
    void visit(const QString& page, const QString& heading = {});
    /// Follows a link of the current page. Links to the web are passed to the user's browser.
    void followLink(const QUrl& link);
    /// Returns to the page and position from which the last link was followed.
    void goBack();
    /// Selects the next occurrence of `text` on the page, wrapping at its end. Returns false if there is none.
    bool findNext(const QString& text);

    /// Returns the path of the current page, relative to the manual's folder.
    const QString& page() const { return m_page; }

Q_SIGNALS:
    void pageChanged(bool canGoBack);

protected:
    QVariant loadResource(int type, const QUrl& name) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Visit {
        QString page;
        int scrollPosition = 0;
    };

    /// Returns the path that `link` names, relative to the manual's folder. Returns an empty string if it leads
    /// outside.
    QString resolvePath(const QUrl& link) const;
    void loadPage(const QString& page);
    void fitImages();

    QDir m_folder;
    QString m_page;
    QList<Visit> m_history;
};

} // namespace halab::app
