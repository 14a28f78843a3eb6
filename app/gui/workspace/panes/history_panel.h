#pragma once

#include <QFrame>
#include <QList>

class QHBoxLayout;
class QStackedWidget;
class QToolButton;
class QVBoxLayout;

namespace halab::app {

class TabStrip;

/// What has happened, below picture and inspector: the time line, and under it pages behind tabs (the events, …).
/// A double click on the tabs folds the pages away; the time line stays.
class HistoryPanel : public QFrame {
    Q_OBJECT

public:
    explicit HistoryPanel(QWidget* parent = nullptr);

    /// Stands above the tabs, as high as it wants to be.
    void setTimeLine(QWidget* timeLine);
    QWidget* timeLine() const { return m_timeLine; }
    /// `tools` belong to the page and stand beside the tabs while it is shown; may be null. The panel owns both.
    void addPage(const QString& id, const QString& title, QWidget* page, QWidget* tools = nullptr);
    /// "Events" → "Events 31".
    void setTitle(const QString& id, const QString& title);
    /// Unfolds the panel where that is needed.
    void showPage(const QString& id);
    QString currentPage() const;

    void setFolded(bool folded);
    bool isFolded() const { return m_isFolded; }

    struct Page {
        QString id;
        QString title;
        QWidget* page = nullptr;
        QWidget* tools = nullptr;
    };
    const QList<Page>& pages() const { return m_pages; }

    enum class Look {
        Panel, ///< the time line, and the pages behind its tabs
        TimeLine, ///< under another pane, in a small window
        Page, ///< alone, in a small window: tabs of the window lead to its pages
    };
    void setLook(Look look);
    Look look() const { return m_look; }
    TabStrip* tabs() const { return m_tabs; }

Q_SIGNALS:
    void foldedChanged(bool folded);
    void titlesChanged();

protected:
    void mouseDoubleClickEvent(QMouseEvent* event) override;

private:
    void arrange();
    void showCurrent();
    void applyTheme();

    QList<Page> m_pages;
    QVBoxLayout* m_column = nullptr;
    QWidget* m_timeLine = nullptr;
    QWidget* m_head = nullptr;
    QHBoxLayout* m_headRow = nullptr;
    TabStrip* m_tabs = nullptr;
    QToolButton* m_fold = nullptr;
    QStackedWidget* m_stack = nullptr;
    Look m_look = Look::Panel;
    bool m_isFolded = false;
    bool m_unfoldedByClick = false; ///< the first half of a double click
};

} // namespace halab::app
