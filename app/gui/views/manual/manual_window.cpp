#include "gui/views/manual/manual_window.h"

#include "common/data_folder.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/message.h"
#include "gui/views/manual/manual_contents.h"
#include "gui/views/manual/manual_view.h"

#include <QCoreApplication>
#include <QDialog>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QShortcut>
#include <QStyle>
#include <QVBoxLayout>

namespace halab::app {

namespace {

class ManualWindow : public QDialog {
    Q_DECLARE_TR_FUNCTIONS(ManualWindow)

public:
    ManualWindow(const QString& folder, QWidget* parent)
        : QDialog(parent, Qt::Window)
        , m_search(new QLineEdit(this))
        , m_notFound(new QLabel(tr("No page has this text."), this))
        , m_contents(new ManualContents(folder, this))
        , m_view(new ManualView(folder, this))
    {
        setAttribute(Qt::WA_DeleteOnClose);
        setWindowTitle(tr("Manual"));
        auto* sidebar = new QVBoxLayout;
        sidebar->addWidget(makeBackButton());
        sidebar->addWidget(m_search);
        sidebar->addWidget(m_notFound);
        sidebar->addWidget(m_contents, 1);
        auto* row = new QHBoxLayout(this);
        row->addLayout(sidebar, 1);
        row->addWidget(m_view, 3);
        setUpSearch();
        connect(m_contents, &ManualContents::pageChosen, this, [this](const QString& page) {
            m_view->visit(page);
            m_view->findNext(m_search->text());
        });
        connect(m_view, &ManualView::pageChanged, this, [this] { m_contents->markPage(m_view->page()); });
        const QRect area = parent->screen()->availableGeometry(); // the margin leaves room for the title bar
        const QSize size = (QSize(90, 60) * Theme::letter()).boundedTo(area.size() * 0.85);
        setGeometry(QStyle::alignedRect(Qt::LeftToRight, Qt::AlignCenter, size, area));
        m_view->setFocus();
    }

private:
    QPushButton* makeBackButton()
    {
        auto* back = new QPushButton(tr("Back"), this);
        back->setObjectName(QStringLiteral("manualBack"));
        back->setShortcut(Qt::ALT | Qt::Key_Left);
        back->setAutoDefault(false); // Enter in the search field must not press it
        connect(back, &QPushButton::clicked, m_view, &ManualView::goBack);
        connect(m_view, &ManualView::pageChanged, back, &QWidget::setEnabled);
        return back;
    }

    void setUpSearch()
    {
        m_notFound->setObjectName(QStringLiteral("manualNotFound"));
        m_notFound->setWordWrap(true);
        m_notFound->hide();
        m_search->setObjectName(QStringLiteral("manualSearch"));
        m_search->setPlaceholderText(tr("Search all pages"));
        m_search->setAccessibleName(m_search->placeholderText());
        m_search->setClearButtonEnabled(true);
        connect(m_search, &QLineEdit::textChanged, this, [this](const QString& text) {
            m_contents->search(text);
            m_contents->markPage(m_view->page());
            m_notFound->setVisible(m_contents->count() == 0);
        });
        connect(m_search, &QLineEdit::returnPressed, this, [this] {
            if (!m_search->text().isEmpty() && !m_view->findNext(m_search->text()))
                m_contents->setCurrentRow(0);
        });
        connect(new QShortcut(QKeySequence::Find, this), &QShortcut::activated, m_search, [this] {
            m_search->setFocus(Qt::ShortcutFocusReason);
            m_search->selectAll();
        });
    }

    QLineEdit* m_search;
    QLabel* m_notFound;
    ManualContents* m_contents;
    ManualView* m_view;
};

} // namespace

void showManual(QWidget* parent, const QString& page)
{
    const auto name = QStringLiteral("manual");
    auto* window = parent->findChild<QDialog*>(name);
    if (!window) {
        const auto folder = QString::fromStdString(manualFolder());
        if (folder.isEmpty()) {
            showMessageBox(parent,
                ManualWindow::tr("The manual is missing from this installation. Install HA Lab again to restore it."));
            return;
        }
        window = new ManualWindow(folder, parent);
        window->setObjectName(name);
    }
    if (auto* view = window->findChild<ManualView*>(); view->page() != page)
        view->visit(page);
    window->show();
    window->raise();
    window->activateWindow();
}

} // namespace halab::app
