#include "gui/kit/platform/programs.h"

#include "common/data_folder.h"

#include <QProcess>
#include <QProcessEnvironment>

namespace halab::app {

void runHeadlessInstance(const QStringList& arguments, QObject* owner,
    const std::function<void(bool isDone, const QString& complaint)>& onFinished)
{
    auto* process = new QProcess(owner);
    auto environment = QProcessEnvironment::systemEnvironment();
    environment.insert(QStringLiteral("QT_QPA_PLATFORM"), QStringLiteral("offscreen"));
    process->setProcessEnvironment(environment);
    process->setProgram(QString::fromStdString(programFolder()) + QStringLiteral("/halab-window"));
    process->setArguments(arguments);
    QObject::connect(process, &QProcess::finished, owner, [process, onFinished](int code) {
        process->deleteLater();
        onFinished(code == 0, QString::fromUtf8(process->readAllStandardError()).trimmed());
    });
    QObject::connect(process, &QProcess::errorOccurred, owner, [process, onFinished](QProcess::ProcessError error) {
        if (error != QProcess::FailedToStart)
            return;
        process->deleteLater();
        onFinished(false, process->errorString());
    });
    process->start();
}

} // namespace halab::app
