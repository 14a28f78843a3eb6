#include "gui/views/manual/manual_window.h"

#include "common/data_folder.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/message.h"
#include "gui/views/manual/manual_view.h"

#include <QCoreApplication>
#include <QDialog>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QScreen>
#include <QShortcut>
#include <QVBoxLayout>

namespace halab::app {

namespace {

class ManualWindow : public QDialog {
    Q_DECLARE_TR_FUNCTIONS(ManualWindow)

public:
    ManualWindow(const QString& folder, QWidget* parent)
        : QDialog(parent, Qt::Window)
        , m_view(new ManualView(folder, this))
    {
        setAttribute(Qt::WA_DeleteOnClose);
        setWindowTitle(tr("Manual"));
        auto* toolbar = new QHBoxLayout;
        addNavigation(*toolbar);
        toolbar->addStretch(1);
        addSearch(*toolbar);
        auto* column = new QVBoxLayout(this);
        column->addLayout(toolbar);
        column->addWidget(m_view, 1);
        resize((QSize(70, 60) * Theme::letter()).boundedTo(parent->screen()->availableSize() * 0.9));
        m_view->setFocus();
    }

private:
    void addNavigation(QHBoxLayout& toolbar)
    {
        auto* back = new QPushButton(tr("Back"), this);
        back->setObjectName(QStringLiteral("manualBack"));
        back->setShortcut(Qt::ALT | Qt::Key_Left);
        back->setEnabled(false);
        connect(back, &QPushButton::clicked, m_view, &ManualView::goBack);
        connect(m_view, &ManualView::pageChanged, back, &QWidget::setEnabled);

        auto* contents = new QPushButton(tr("Contents"), this);
        contents->setObjectName(QStringLiteral("manualContents"));
        connect(contents, &QPushButton::clicked, m_view, &ManualView::showContents);

        for (auto* button : {back, contents}) {
            button->setAutoDefault(false); // Enter in the search field must not press a button
            toolbar.addWidget(button);
        }
    }

    void addSearch(QHBoxLayout& toolbar)
    {
        auto* notFound = new QLabel(tr("Not on this page"), this);
        notFound->setObjectName(QStringLiteral("manualNotFound"));
        notFound->hide();
        auto* search = new QLineEdit(this);
        search->setObjectName(QStringLiteral("manualSearch"));
        search->setPlaceholderText(tr("Find on this page"));
        search->setAccessibleName(search->placeholderText());
        connect(search, &QLineEdit::returnPressed, this, [this, search, notFound] {
            notFound->setVisible(!search->text().isEmpty() && !m_view->findNext(search->text()));
        });
        connect(search, &QLineEdit::textChanged, notFound, &QWidget::hide);
        connect(m_view, &ManualView::pageChanged, notFound, &QWidget::hide);
        connect(new QShortcut(QKeySequence::Find, this), &QShortcut::activated, search, [search] {
            search->setFocus(Qt::ShortcutFocusReason);
            search->selectAll();
        });
        toolbar.addWidget(notFound);
        toolbar.addWidget(search, 1);
    }

    ManualView* m_view;
};

} // namespace

void showManual(QWidget* parent)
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
    window->show();
    window->raise();
    window->activateWindow();
}

} // namespace halab::app
