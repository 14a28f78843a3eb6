#include "gui/kit/platform/files.h"

#include <QDialogButtonBox>
#include <QDir>
#include <QFileDialog>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>

namespace halab::app {

namespace {

/// Returns the first extension in a name filter: "PDF (*.pdf)" → "pdf". Returns an empty string for an all-files
/// filter.
QString extensionOfFilter(const QString& nameFilter)
{
    static const QRegularExpression firstExtension(QStringLiteral("\\(\\*\\.(\\w+)"));
    return firstExtension.match(nameFilter).captured(1);
}

QFileDialog* makeFileDialog(QWidget* parent, const FileDialogOptions& request, QFileDialog::FileMode mode)
{
    auto* dialog = new QFileDialog(parent, request.title, request.initialPath, request.filters);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(mode);
    return dialog;
}

void openFileDialog(QWidget* parent, QFileDialog* dialog, const PathListCallback& onChosen)
{
    QObject::connect(dialog, &QDialog::accepted, parent, [dialog, onChosen] {
        if (const auto paths = dialog->selectedFiles(); !paths.isEmpty())
            onChosen(paths);
    });
    dialog->open();
}

/// Adapts a single-path callback so that it can be called with a list of paths.
PathListCallback forwardFirstPath(const PathCallback& onChosen)
{
    return [onChosen](const QStringList& paths) { onChosen(paths.front()); };
}

/// A folder dialog that also accepts the name of a folder that does not exist yet.
class NewFolderDialog : public QFileDialog {
public:
    NewFolderDialog(QWidget* parent, const QString& title)
        : QFileDialog(parent, title)
    {
        setAttribute(Qt::WA_DeleteOnClose);
        setFileMode(Directory);
        setOption(ShowDirsOnly);
        // A native dialog has no child widgets, and offers its own way to create a folder.
        auto* name = findChild<QLineEdit*>();
        auto* buttons = findChild<QDialogButtonBox*>();
        if (auto* choose = buttons ? buttons->button(QDialogButtonBox::Open) : nullptr; choose && name)
            connect(name, &QLineEdit::textChanged, choose, [choose] { choose->setEnabled(true); });
    }

    void accept() override
    {
        if (const auto path = selectedFiles().value(0); !path.isEmpty() && !QFileInfo::exists(path))
            return done(Accepted);
        QFileDialog::accept();
    }
};

} // namespace

void chooseFile(QWidget* parent, const FileDialogOptions& options, const PathCallback& onChosen)
{
    openFileDialog(parent, makeFileDialog(parent, options, QFileDialog::ExistingFile), forwardFirstPath(onChosen));
}

void chooseFiles(QWidget* parent, const FileDialogOptions& options, const PathListCallback& onChosen)
{
    openFileDialog(parent, makeFileDialog(parent, options, QFileDialog::ExistingFiles), onChosen);
}

void chooseFolder(QWidget* parent, const FileDialogOptions& options, const PathCallback& onChosen)
{
    auto* dialog = makeFileDialog(parent, options, QFileDialog::Directory);
    dialog->setOption(QFileDialog::ShowDirsOnly);
    openFileDialog(parent, dialog, forwardFirstPath(onChosen));
}

void chooseNewFile(QWidget* parent, const FileDialogOptions& options, const PathCallback& onChosen)
{
    auto* dialog = makeFileDialog(parent, options, QFileDialog::AnyFile);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(extensionOfFilter(dialog->selectedNameFilter()));
    QObject::connect(dialog, &QFileDialog::filterSelected, dialog,
        [dialog](const QString& nameFilter) { dialog->setDefaultSuffix(extensionOfFilter(nameFilter)); });
    openFileDialog(parent, dialog, forwardFirstPath(onChosen));
}

void setDropHandler(QWidget* /*window*/, const PathListCallback& /*onDropped*/) { }

/// Asks the user for a folder to save into. In this desktop version, the user creates the folder in the dialog or picks
/// an empty folder. The name suggested in `options` is ignored, because it applies only to browser downloads.
void chooseNewFolder(QWidget* parent, const FileDialogOptions& options, const PathCallback& onChosen)
{
    auto* dialog = new NewFolderDialog(parent, options.title);
    // It starts beside the last folder, so that another name does not make a folder inside that one.
    if (const QFileInfo last(options.lastFolder); last.isAbsolute() && last.dir().exists()) {
        dialog->setDirectory(last.dir());
        dialog->selectFile(last.fileName());
    }
    openFileDialog(parent, dialog, forwardFirstPath(onChosen));
}

void deliverSavedFile(const QString& /*path*/) { }

} // namespace halab::app
